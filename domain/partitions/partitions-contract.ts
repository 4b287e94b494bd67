import { accountsContract } from "../accounts/accounts-contract.ts";
import { accountsRejections } from "../accounts/accounts-rejections.ts";
import { Role } from "../contract/context.ts";
import { defineContract } from "../contract/define-contract.ts";
import { ascii, bool, enumOf, enumeration, group, id, u16, u32, u53, u8 } from "../contract/fields.ts";

const accountId = u32("the account");
const assetId = u32("the asset");
const amount = u53("more than zero", "minor units of the asset");
const partition = u16("the partition, from 1");
const fromPartition = u16("the partition that the money leaves");
const toPartition = u16("the partition that receives the money");
const transferId = id("the transfer");

const REGISTER_PAGE = 1_000;
const firstAssetId = u32("id of the first of the assets");
const firstAccountId = u32("id of the first of the accounts");
const assets = group(256, "assets, by id", {
  code: ascii(12, "code, such as USD"),
  decimals: u8("decimal places in the display of amounts"),
});
const accounts = group(REGISTER_PAGE, "accounts, by id", {
  ownerPrincipalId: u32("the principal that owns the account"),
  isSuspended: bool("true if the account is suspended"),
});
const register = { firstAssetId, firstAccountId, assets, accounts };

/** Contract of the partitions service, which connects the logs of a divided cluster. */
export const partitionsContract = defineContract({
  name: "partitions",
  schemaId: 5,
  version: 2,
  doc: "Partitions: several logs that share the markets and shows, and transfers of money between them.",
  calls: [{ contract: accountsContract, commands: ["Deposit", "Withdraw"] }],
  enums: {
    TransferStatus: enumeration("u8", {
      Sent: [1, "the money has left its partition, and the other partition has not answered yet"],
      Arrived: [2, "the money is in the other partition"],
      Returned: [3, "the other partition refused the money, and the account has it back"],
      Unknown: [
        4,
        "one of the two partitions has lost a part of its log; an operator must check the balances",
      ],
    }),
  },
  commands: {
    FoundPartition: {
      id: 1,
      doc: "Makes this log a partition, before it has any market or show. Gateways send the command.",
      roles: Role.Gateway,
      reply: "PartitionState",
      fields: { partition, partitionCount: u16("number of partitions; never less than before") },
    },
    CopyRegister: {
      id: 2,
      doc: "Adds the assets and accounts that the first partition has and this one lacks. Gateways send the command.",
      roles: Role.Gateway,
      reply: "PartitionState",
      fields: register,
    },
    SendMoney: {
      id: 3,
      doc: "Moves free money of an account to the same account in another partition.",
      example: { accountId: 1, assetId: 1, amount: 10_000, fromPartition: 1, toPartition: 2 },
      roles: Role.Trader | Role.MarketMaker | Role.Operator,
      reply: "MoneySent",
      fields: { accountId, assetId, amount, fromPartition, toPartition },
    },
    ReceiveMoney: {
      id: 4,
      doc: "Receives money from another partition. Only partitions send the command.",
      roles: Role.Gateway,
      reply: "MoneyReceived",
      fields: { accountId, assetId, amount, transferId },
    },
  },
  queries: {
    Partition: {
      id: 20,
      doc: "Returns the number of this partition and its state.",
      reply: "PartitionState",
      fields: {},
    },
    Register: {
      id: 21,
      doc: "Lists assets and accounts from the given ids on.",
      roles: Role.Gateway,
      reply: "RegisterPage",
      fields: { firstAssetId, firstAccountId },
    },
    Transfers: {
      id: 22,
      doc: "Lists the pending transfers of an account and its latest finished ones, the newest last.",
      reply: "TransferList",
      fields: { accountId },
    },
  },
  replies: {
    PartitionState: {
      id: 40,
      doc: "The number and the state of the partition.",
      fields: {
        partition: u16("the partition, from 1; 0 before it is initialised"),
        partitionCount: u16("number of partitions"),
        marketCount: u32("number of markets in this partition"),
        showCount: u32("number of shows in this partition"),
        nextAssetId: u32("id of the next new asset"),
        nextAccountId: u32("id of the next new account"),
      },
    },
    RegisterPage: { id: 41, doc: "A page of the register of assets and accounts.", fields: register },
    MoneySent: {
      id: 42,
      doc: "The money is in transit. It usually arrives within milliseconds.",
      fields: {
        transferId,
        free: u53("free balance that remains in the sending partition", "minor units of the asset"),
      },
    },
    MoneyReceived: { id: 43, doc: "The partition has received the money.", fields: { transferId } },
    TransferList: {
      id: 44,
      doc: "Transfers of an account.",
      fields: {
        accountId,
        transfers: group(1_000, "transfers, the newest last", {
          transferId,
          assetId,
          amount,
          fromPartition,
          toPartition,
          status: enumOf("TransferStatus", "state of the transfer"),
        }),
      },
    },
  },
  rejections: {
    ...accountsRejections,
    UnknownPartition: {
      code: 100,
      doc: "[Partition {value}|The partition] does not exist, or already holds the money.",
    },
    OtherPartition: { code: 101, doc: "This log belongs to [partition {value}|another partition]." },
    PartitionInUse: { code: 102, doc: "This log has markets or shows that were created without partitions." },
    RegisterGap: { code: 103, doc: "Earlier assets or accounts are missing[; the next id is {value}]." },
  },
});
