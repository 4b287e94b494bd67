const WHOLE = "-?\\d{1,15}";
const COUNT = "\\d{1,10}";
const DECIMAL = "-?(?:\\d{1,20}(?:\\.\\d{0,20})?|\\.\\d{1,20})";
const DAY = "\\d{8}";
const TIME = "\\d\\d:\\d\\d:\\d\\d(?:\\.\\d{3,9})?";

/** Type of the values that `readTime` has to check as well. */
export const TIMESTAMP = "UTCTIMESTAMP";

/** Patterns of values by their types. The other types take any text. */
export const FORMATS: ReadonlyMap<string, string> = new Map(
  Object.entries({
    CHAR: "[^\\x01\\n\\r]",
    BOOLEAN: "[YN]",
    INT: WHOLE,
    LENGTH: COUNT,
    SEQNUM: COUNT,
    NUMINGROUP: COUNT,
    FLOAT: DECIMAL,
    PERCENTAGE: DECIMAL,
    PRICE: DECIMAL,
    PRICEOFFSET: DECIMAL,
    QTY: DECIMAL,
    AMT: DECIMAL,
    [TIMESTAMP]: `${DAY}-${TIME}`,
    UTCDATEONLY: DAY,
    UTCTIMEONLY: TIME,
    LOCALMKTDATE: DAY,
  }),
);

/** Characters of a value that the gateway uses. Answers repeat values, and the log keeps no answer of more than 2 KiB. */
export const LENGTH_MAX = 100;
