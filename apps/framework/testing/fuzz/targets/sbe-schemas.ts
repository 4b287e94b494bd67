import { readSbeSchema } from "@lockstep/cli/sbe/read-sbe-schema";
import { generateCodecs, generateXml } from "@lockstep/domain/contract/generator/generate";
import { accessContract } from "@lockstep/domain/access/access-contract";
import { ACCEPTED, type Target } from "../target.ts";

/** Schema files of Simple Binary Encoding, and the codecs generated from them. */
export function sbeSchemas(): Target {
  return {
    name: "sbe-schemas",
    corpus: [Buffer.from(generateXml(accessContract)), Buffer.from(SMALL_SCHEMA)],
    words: [
      "<",
      ">",
      "/>",
      "</",
      '"',
      "=",
      "&amp;",
      "&#x1F;",
      "&#999999999;",
      "&lol;",
      "<!--",
      "-->",
      "<![CDATA[",
      "]]>",
      "<?xml",
      "<!DOCTYPE x>",
      "<a>",
      "<types>",
      "</types>",
      "<type ",
      "<composite ",
      "<enum ",
      "<set ",
      "<field ",
      "<group ",
      "<data ",
      "<ref ",
      'name="__proto__" ',
      'name="constructor" ',
      'type="',
      'presence="constant" ',
      'length="4294967296" ',
      'length="-1" ',
      'id="65536" ',
      'offset="70000" ',
      'sinceVersion="9" ',
      'fallback="x" ',
      'valueRef="Side.Buy" ',
      'primitiveType="uint64" ',
      'minValue="9" ',
      'maxValue="1" ',
      'nullValue="x" ',
      'byteOrder="bigEndian" ',
      'blockLength="1" ',
      "\u0000",
      "\ufeff",
    ],
    claimMax: (bytes) => 33_554_432 + bytes * 4_096,
    decode: (input) => {
      const schema = readSbeSchema(Buffer.from(input).toString(), "fuzz.xml");
      generateCodecs(schema, "fuzz.xml");
      return ACCEPTED;
    },
  };
}

const SMALL_SCHEMA = `<?xml version="1.0" encoding="UTF-8"?>
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe" package="small" id="9" version="1" byteOrder="littleEndian">
  <types>
    <composite name="messageHeader">
      <type name="blockLength" primitiveType="uint16"/><type name="templateId" primitiveType="uint16"/>
      <type name="schemaId" primitiveType="uint16"/><type name="version" primitiveType="uint16"/>
    </composite>
    <composite name="groupSizeEncoding">
      <type name="blockLength" primitiveType="uint16"/><type name="numInGroup" primitiveType="uint8"/>
    </composite>
    <composite name="varDataEncoding">
      <type name="length" primitiveType="uint32" maxValue="100"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <enum name="Side" encodingType="uint8"><validValue name="Buy">1</validValue><validValue name="Sell">2</validValue></enum>
    <set name="Flags" encodingType="uint16"><choice name="One">0</choice><choice name="Last">15</choice></set>
    <type name="price" primitiveType="int64" presence="optional" nullValue="-1"/>
    <type name="fixed" primitiveType="char" length="3" presence="constant">abc</type>
    <composite name="money"><type name="amount" primitiveType="double"/><ref name="side" type="Side"/></composite>
  </types>
  <sbe:message name="Order" id="1">
    <field name="id" id="1" type="uint64"/><field name="side" id="2" type="Side"/>
    <field name="price" id="3" type="price" offset="16"/><field name="flags" id="4" type="Flags" sinceVersion="1"/>
    <field name="kind" id="5" type="Side" presence="constant" valueRef="Side.Buy"/><field name="fixed" id="6" type="fixed"/>
    <field name="money" id="7" type="money"/>
    <group name="legs" id="8" dimensionType="groupSizeEncoding"><field name="ratio" id="9" type="int32"/></group>
    <data name="note" id="10" type="varDataEncoding"/>
  </sbe:message>
</sbe:messageSchema>
`;
