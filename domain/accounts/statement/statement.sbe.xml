<?xml version="1.0" encoding="UTF-8"?>
<!-- Written by npm run generate from statement-contract.ts. Do not edit. -->
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe" package="statement" id="11" version="3" description="Every change of an account's money, with its reason and the balance after it." byteOrder="littleEndian" headerType="messageHeader">
  <types>
    <composite name="messageHeader">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="templateId" primitiveType="uint16"/>
      <type name="schemaId" primitiveType="uint16"/>
      <type name="version" primitiveType="uint16"/>
    </composite>
    <type name="u32" primitiveType="uint32" maxValue="4294967295"/>
    <type name="u16Optional" primitiveType="uint16" presence="optional"/>
    <type name="u53Optional" primitiveType="uint64" presence="optional" maxValue="9007199254740991"/>
    <type name="ascii32Optional" primitiveType="char" length="32" presence="optional" characterEncoding="US-ASCII"/>
    <type name="u32Optional" primitiveType="uint32" presence="optional"/>
    <composite name="groupSizeMax1000">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16" maxValue="1000"/>
    </composite>
    <type name="u53" primitiveType="uint64" maxValue="9007199254740991"/>
    <type name="i53" primitiveType="int64" minValue="-9007199254740991" maxValue="9007199254740991"/>
    <type name="idOptional" primitiveType="uint64" presence="optional" maxValue="9007199254740991" semanticType="id"/>
    <composite name="utf8Max455">
      <type name="length" primitiveType="uint32" maxValue="455"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <composite name="groupSizeMax65001">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16" maxValue="65001"/>
    </composite>
    <type name="ascii12" primitiveType="char" length="12" characterEncoding="US-ASCII"/>
    <type name="u8" primitiveType="uint8" maxValue="255"/>
    <enum name="bool" encodingType="uint8" semanticType="Boolean">
      <validValue name="False">0</validValue>
      <validValue name="True">1</validValue>
    </enum>
    <type name="u16" primitiveType="uint16" maxValue="65535"/>
    <type name="i53Optional" primitiveType="int64" presence="optional" minValue="-9007199254740991" maxValue="9007199254740991"/>
    <enum name="StatementReason" encodingType="uint8">
      <validValue name="Deposit" description="deposit from outside">0</validValue>
      <validValue name="Withdrawal" description="withdrawal to the outside">1</validValue>
      <validValue name="TransferIn" description="transfer from another account">2</validValue>
      <validValue name="TransferOut" description="transfer to another account">3</validValue>
      <validValue name="Trade" description="execution of an order">4</validValue>
      <validValue name="FeeIncome" description="fees that other accounts paid">5</validValue>
      <validValue name="Tickets" description="purchase of tickets, by the account or from it">6</validValue>
      <validValue name="Refund" description="refund of tickets">7</validValue>
      <validValue name="TradeBusted" description="reversal of a trade that an operator busted">8</validValue>
      <validValue name="WithdrawalReturned" description="withdrawal that came back">9</validValue>
      <validValue name="DepositReversed" description="deposit that the bank or provider took back">10</validValue>
    </enum>
    <enum name="RejectionCode" description="Reason for the rejection of a request." encodingType="uint16">
      <validValue name="Forbidden" description="Your roles do not allow this request, and you do not own account {value}.">1</validValue>
      <validValue name="Skipped" description="The service failed on this command, and an operator skipped it.">2</validValue>
      <validValue name="Unsupported" description="The active version of the service does not support this request yet.">3</validValue>
      <validValue name="Overloaded" description="Too many requests ({value}) are in flight. Nothing has changed; retry later.">4</validValue>
      <validValue name="UnknownAccount" description="Account {value} does not exist.">10</validValue>
      <validValue name="UnknownAsset" description="Asset {value} does not exist.">11</validValue>
      <validValue name="InsufficientFunds" description="Account {account} has {value:amount} free; this request needs {cost}.">12</validValue>
      <validValue name="AmountOutOfRange" description="The amount must be above zero, and not too large for the account.">14</validValue>
      <validValue name="NotOwner" description="Account {value} belongs to another user.">15</validValue>
      <validValue name="AccountSuspended" description="Account {value} is suspended. Ask an operator to reinstate it.">16</validValue>
      <validValue name="BadCursor" description="The cursor is invalid. Use the one from the previous page.">100</validValue>
      <validValue name="BadLimit" description="A page has 1 to 1,000 rows, not {value}.">101</validValue>
    </enum>
  </types>
  <sbe:message name="Statement" id="1" description="Changes of an account's balance in one asset, newest first." blockLength="58">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <field name="assetId" id="2" description="the asset" type="u32"/>
    <field name="pageSize" id="3" description="maximum number of rows in the page, 1 to 1,000; 100 by default" type="u16Optional" presence="optional"/>
    <field name="fromUs" id="4" description="beginning of the time range, inclusive (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <field name="toUs" id="5" description="end of the time range, exclusive (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <field name="cursor" id="6" description="`cursor` of the previous page; absent for the first page" type="ascii32Optional" presence="optional"/>
  </sbe:message>
  <sbe:message name="StatementAccounts" id="2" description="Lists the accounts that have ever had money, by id, 1,000 at a time." sinceVersion="3" blockLength="4">
    <field name="afterId" id="1" description="last account of the previous page" type="u32Optional" presence="optional"/>
  </sbe:message>
  <sbe:message name="StatementAssets" id="3" description="Lists the assets in which an account's balance has changed. A later page may repeat some." sinceVersion="3" blockLength="54">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <field name="pageSize" id="2" description="maximum number of rows in the page, 1 to 1,000; 100 by default" type="u16Optional" presence="optional"/>
    <field name="fromUs" id="3" description="beginning of the time range, inclusive (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <field name="toUs" id="4" description="end of the time range, exclusive (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <field name="cursor" id="5" description="`cursor` of the previous page; absent for the first page" type="ascii32Optional" presence="optional"/>
  </sbe:message>
  <sbe:message name="RetiredAsset" id="4" description="Returns the code and the decimals that a retired asset had." sinceVersion="3" blockLength="4">
    <field name="assetId" id="1" description="the asset" type="u32"/>
  </sbe:message>
  <sbe:message name="StatementPage" id="40" description="Page of an account's statement." blockLength="48">
    <field name="accountId" id="1" description="the account" type="u32"/>
    <field name="assetId" id="2" description="the asset" type="u32"/>
    <field name="cursor" id="3" description="`cursor` of the request for the next page; absent on the last page" type="ascii32Optional" presence="optional"/>
    <field name="completeSinceUs" id="4" description="beginning of the known history; absent if the history is complete (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <group name="changes" id="5" description="changes, newest first" dimensionType="groupSizeMax1000" blockLength="73">
      <field name="timeUs" id="1" description="cluster time of the event (microseconds since 1970)" type="u53"/>
      <field name="reason" id="2" description="reason of the change" type="StatementReason"/>
      <field name="change" id="3" description="amount added to the balance; negative if it was taken from it (minor units of the asset)" type="i53"/>
      <field name="feeAmount" id="4" description="fee included in the change; negative if it was returned, and for a rebate (minor units of the asset)" type="i53"/>
      <field name="balance" id="5" description="balance after the change, free and held; absent if earlier changes are unknown (minor units of the asset)" type="u53Optional" presence="optional"/>
      <field name="extension" id="6" description="the extension that has caused the change" type="ascii32Optional" presence="optional" sinceVersion="2"/>
      <field name="withdrawalId" id="7" description="the withdrawal that was paid, or that came back" type="idOptional" presence="optional" sinceVersion="2"/>
      <data name="reference" id="8" description="the provider's reference of the deposit or payout; empty without one" type="utf8Max455" sinceVersion="2"/>
    </group>
  </sbe:message>
  <sbe:message name="StatementAccountList" id="43" description="Accounts that have a statement." sinceVersion="3" blockLength="0">
    <group name="accounts" id="1" description="accounts, by id" dimensionType="groupSizeMax1000" blockLength="4">
      <field name="accountId" id="1" description="the account" type="u32"/>
    </group>
  </sbe:message>
  <sbe:message name="StatementAssetList" id="44" description="Assets in an account's statement." sinceVersion="3" blockLength="40">
    <field name="cursor" id="1" description="`cursor` of the request for the next page; absent on the last page" type="ascii32Optional" presence="optional"/>
    <field name="completeSinceUs" id="2" description="beginning of the known history; absent if the history is complete (microseconds since 1970)" type="u53Optional" presence="optional"/>
    <group name="assets" id="3" description="assets" dimensionType="groupSizeMax65001" blockLength="4">
      <field name="assetId" id="1" description="the asset" type="u32"/>
    </group>
  </sbe:message>
  <sbe:message name="RetiredAssetDetails" id="45" description="A retired asset." sinceVersion="3" blockLength="17">
    <field name="assetId" id="1" description="the asset" type="u32"/>
    <field name="code" id="2" description="its code" type="ascii12"/>
    <field name="decimals" id="3" description="its decimal places" type="u8"/>
  </sbe:message>
  <sbe:message name="StatementLine" id="41" description="A change, as the history stores it." blockLength="69">
    <field name="assetId" id="1" description="the asset" type="u32"/>
    <field name="reason" id="2" description="reason of the change" type="StatementReason"/>
    <field name="change" id="3" description="amount added to the balance; negative if it was taken from it (minor units of the asset)" type="i53"/>
    <field name="feeAmount" id="4" description="fee included in the change; negative if it was returned, and for a rebate (minor units of the asset)" type="i53"/>
    <field name="balance" id="5" description="balance after the change, free and held; absent if earlier changes are unknown (minor units of the asset)" type="u53Optional" presence="optional"/>
    <field name="extension" id="6" description="the extension that has caused the change" type="ascii32Optional" presence="optional" sinceVersion="2"/>
    <field name="withdrawalId" id="7" description="the withdrawal that was paid, or that came back" type="idOptional" presence="optional" sinceVersion="2"/>
    <data name="reference" id="8" description="the provider's reference of the deposit or payout; empty without one" type="utf8Max455" sinceVersion="2"/>
  </sbe:message>
  <sbe:message name="ClosingBalances" id="42" description="Balances of an account from before its first change in an hour, as the history stores them." blockLength="1">
    <field name="isWhole" id="1" description="false if the balances of other assets are unknown" type="bool"/>
    <group name="balances" id="2" description="balances" dimensionType="groupSizeMax65001" blockLength="12">
      <field name="assetId" id="1" description="the asset" type="u32"/>
      <field name="total" id="2" description="free and held balance (minor units of the asset)" type="u53"/>
    </group>
  </sbe:message>
  <sbe:message name="Rejected" id="65535" description="The service rejected the request. Nothing has changed." blockLength="16">
    <field name="code" id="1" description="reason, one of RejectionCode" type="u16"/>
    <field name="value" id="2" description="number that explains the rejection; see the code" type="i53Optional" offset="8" presence="optional"/>
  </sbe:message>
</sbe:messageSchema>
