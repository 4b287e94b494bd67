// What the exchange needs for the logs and snapshots of earlier versions. The rules reach it as `trading.legacy`.
export { estimateFirstFee } from "./old-fees.ts";
export { placeBracket2 } from "./old-orders.ts";
export { noteClosingTimes, noteOlderPrices, orderReaderOf, orderWriterOf } from "./old-state.ts";
export { acceptedVersionOf, amendedVersionOf, filledVersionOf, placedVersionOf } from "./short-messages.ts";
