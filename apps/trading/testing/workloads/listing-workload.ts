import { accountsContract } from "@lockstep/domain/accounts/accounts-contract";
import { decodeAccountsReply } from "@lockstep/domain/accounts/accounts-messages";
import { exchangeContract } from "@lockstep/domain/exchange/exchange-contract";
import {
  decodeExchangeReply,
  OrderType,
  SelfTradePrevention,
  Side,
  TimeInForce,
} from "@lockstep/domain/exchange/exchange-messages";
import type { Random } from "@lockstep/test-kit/drawing/random";
import { FIRST_ACCOUNT } from "@lockstep/test-kit/simulator/workloads/accounts-setup";
import type { Workload, WorkloadCommand } from "@lockstep/test-kit/simulator/workloads/workload";
import { by, byOperator } from "../requests.ts";
import { ExchangeClients, marketTerms } from "./exchange-clients.ts";

/** Assets that exist before the first one of a run, which then has an id of more than 8 bits. */
const OLD_ASSETS = 255;
const NAMES = ["YES", "NO"];

/** Assets and markets that are created, traded and retired under the same few names. */
export class ListingWorkload extends ExchangeClients implements Workload {
  readonly builds: number = exchangeContract.version;
  readonly firstBuild: number = exchangeContract.version;
  /** The first ones are numbered on both sides of the highest id that an order's flags hold. */
  protected override readonly firstMarketId: number = 1_022;
  private readonly assetIds = new Set<number>();
  private lastMarketId = this.firstMarketId;

  constructor() {
    super([], { referencePriceTicks: 0, priceBandPpm: 0 });
    const codes = Array.from({ length: OLD_ASSETS - 2 }, (_, nth) => `OLD${nth}`);
    this.setup = [...this.setup, ...codes.map((code) => byOperator("CreateAsset", { code, decimals: 0 }))];
  }

  draw(random: Random): WorkloadCommand {
    const accountId = FIRST_ACCOUNT + random.below(2);
    const assetId = this.anyAsset(random);
    const marketId = this.lastMarketId - random.below(2);
    const money = { accountId, assetId, amount: marketTerms.lotSize };
    const dice = random.below(100);
    if (dice < 8) return byOperator("CreateAsset", { code: random.pick(NAMES), decimals: random.below(3) });
    if (dice < 14) {
      return byOperator("CreateMarket", { ...marketTerms, symbol: random.pick(NAMES), baseAssetId: assetId });
    }
    if (dice < 20) return byOperator("DelistMarket", { marketId });
    if (dice < 28) return byOperator("RetireAsset", { assetId });
    if (dice < 38) return byOperator("Deposit", money);
    if (dice < 58) return byOperator("Withdraw", money);
    if (dice < 61) return by(accountId, "CancelAllOrders", { accountId });
    return by(accountId, "PlaceOrder", {
      accountId,
      marketId,
      side: random.pick([Side.Buy, Side.Sell]),
      type: OrderType.Limit,
      timeInForce: TimeInForce.GoodTillCancelled,
      selfTradePrevention: SelfTradePrevention.None,
      postOnly: false,
      priceTicks: random.between(1, 99),
      quantityLots: 1,
      clientOrderId: random.between(1, 10_000),
    });
  }

  ask(random: Random): WorkloadCommand {
    return byOperator("ListHolders", { assetId: this.anyAsset(random) });
  }

  override onReply(_command: WorkloadCommand, reply: Uint8Array): void {
    const schemaId = new DataView(reply.buffer, reply.byteOffset).getUint16(4, true);
    if (schemaId === accountsContract.schemaId) {
      const answer = decodeAccountsReply(reply);
      if (answer.template === "AssetCreated" && answer.assetId > OLD_ASSETS) {
        this.assetIds.add(answer.assetId);
      }
      if (answer.template === "AssetRetired") this.assetIds.delete(answer.assetId);
    } else if (schemaId === exchangeContract.schemaId) {
      const answer = decodeExchangeReply(reply);
      if (answer.template === "MarketCreated") this.lastMarketId = answer.marketId;
    }
  }

  private anyAsset(random: Random): number {
    return this.assetIds.size === 0 ? OLD_ASSETS + 1 : random.pick([...this.assetIds]);
  }
}
