// A FIX client as firms write it with QuickFIX. It takes commands from the standard input, one a line:
//   buy ID QUANTITY PRICE | sell ID QUANTITY PRICE | cancel ID ORIGINAL-ID | logout
//   book ID | securities ID | status ID   (market data, the list of markets, and the state of one)
//   send TYPE TAG=VALUE …   (any other message)
// and writes what happens: logon, logout, report …, data TYPE …, invalid … (the dictionary refuses a message), refused …
#include <iostream>
#include <mutex>
#include <sstream>
#include <string>

#include <quickfix/Application.h>
#include <quickfix/FileStore.h>
#include <quickfix/Message.h>
#include <quickfix/Session.h>
#include <quickfix/SessionSettings.h>
#include <quickfix/SocketInitiator.h>
#include <quickfix/fix44/MarketDataRequest.h>
#include <quickfix/fix44/NewOrderSingle.h>
#include <quickfix/fix44/OrderCancelRequest.h>
#include <quickfix/fix44/SecurityListRequest.h>
#include <quickfix/fix44/SecurityStatusRequest.h>

static std::mutex output;

static void print(const std::string& line) {
  std::lock_guard<std::mutex> lock(output);
  std::cout << line << std::endl;
}

static std::string valueOf(const FIX::FieldMap& fields, int tag) {
  return fields.isSetField(tag) ? fields.getField(tag) : "-";
}

class Client : public FIX::Application {
 public:
  explicit Client(const FIX::SessionSettings& settings) : settings(settings) {}
  FIX::SessionID session;

  void onCreate(const FIX::SessionID& id) override { session = id; }
  void onLogon(const FIX::SessionID&) override { print("logon"); }
  void onLogout(const FIX::SessionID&) override { print("logout"); }

  void toAdmin(FIX::Message& message, const FIX::SessionID& id) override {
    const std::string type = message.getHeader().getField(35);
    if (type == "A" && settings.get(id).has("Username")) {
      message.setField(553, settings.get(id).getString("Username"));
      message.setField(554, settings.get(id).getString("Password"));
    }
    if (type == "A" && settings.get(id).has("SenderSubID")) {
      message.getHeader().setField(50, settings.get(id).getString("SenderSubID"));
    }
    if (type == "3") print("invalid " + message.toString());
  }

  void toApp(FIX::Message& message, const FIX::SessionID&) throw(FIX::DoNotSend) override {
    if (message.getHeader().getField(35) == "j") print("invalid " + message.toString());
  }

  void fromAdmin(const FIX::Message& message, const FIX::SessionID&) throw(
      FIX::FieldNotFound, FIX::IncorrectDataFormat, FIX::IncorrectTagValue, FIX::RejectLogon) override {
    if (message.getHeader().getField(35) == "3") print("refused " + valueOf(message, 58));
  }

  void fromApp(const FIX::Message& message, const FIX::SessionID&) throw(
      FIX::FieldNotFound, FIX::IncorrectDataFormat, FIX::IncorrectTagValue, FIX::UnsupportedMessageType) override {
    const std::string type = message.getHeader().getField(35);
    const bool isRefusal = type == "j" || type == "9" || type == "Y";
    if (type != "8") return print((isRefusal ? "refused " : "data ") + type + " " + valueOf(message, 58));
    print("report " + valueOf(message, 11) + " " + valueOf(message, 150) + " " + valueOf(message, 39) + " " +
          valueOf(message, 14) + " " + valueOf(message, 17) + " " + valueOf(message, 1) + " " + valueOf(message, 58));
  }

 private:
  const FIX::SessionSettings& settings;
};

static void order(const FIX::SessionID& session, char side, std::istream& words) {
  std::string id, quantity, price;
  words >> id >> quantity >> price;
  FIX44::NewOrderSingle message(FIX::ClOrdID(id), FIX::Side(side), FIX::TransactTime(), FIX::OrdType(FIX::OrdType_LIMIT));
  message.set(FIX::Symbol("BTC-USD"));
  message.setField(38, quantity);
  message.setField(44, price);
  FIX::Session::sendToTarget(message, session);
}

static void book(const FIX::SessionID& session, const std::string& id) {
  FIX44::MarketDataRequest message(FIX::MDReqID(id), FIX::SubscriptionRequestType('1'), FIX::MarketDepth(0));
  message.set(FIX::MDUpdateType(1));
  for (char type : {'0', '1', '2'}) {
    FIX44::MarketDataRequest::NoMDEntryTypes entry;
    entry.set(FIX::MDEntryType(type));
    message.addGroup(entry);
  }
  FIX44::MarketDataRequest::NoRelatedSym market;
  market.set(FIX::Symbol("BTC-USD"));
  message.addGroup(market);
  FIX::Session::sendToTarget(message, session);
}

static void send(const FIX::SessionID& session, std::istream& words) {
  std::string type, field, text;
  words >> type;
  while (words >> field) text += field + '\001';
  const FIX::DataDictionary& dictionary =
      FIX::Session::lookupSession(session)->getDataDictionaryProvider().getSessionDataDictionary(session.getBeginString());
  FIX::Message message("8=FIX.4.4\0019=0\00135=" + type + '\001' + text + "10=000\001", dictionary, false);
  FIX::Session::sendToTarget(message, session);
}

int main(int, char** arguments) {
  FIX::SessionSettings settings(arguments[1]);
  Client client(settings);
  FIX::FileStoreFactory store(settings);
  FIX::SocketInitiator initiator(client, store, settings);
  initiator.start();
  std::string line;
  while (std::getline(std::cin, line)) {
    std::istringstream words(line);
    std::string verb;
    words >> verb;
    if (verb == "buy") order(client.session, FIX::Side_BUY, words);
    if (verb == "sell") order(client.session, FIX::Side_SELL, words);
    if (verb == "send") send(client.session, words);
    if (verb == "cancel") {
      std::string id, original;
      words >> id >> original;
      FIX44::OrderCancelRequest message(FIX::OrigClOrdID(original), FIX::ClOrdID(id), FIX::Side(FIX::Side_BUY),
                                        FIX::TransactTime());
      message.set(FIX::Symbol("BTC-USD"));
      FIX::Session::sendToTarget(message, client.session);
    }
    std::string id;
    if (verb == "book" && words >> id) book(client.session, id);
    if (verb == "securities" && words >> id) {
      FIX44::SecurityListRequest message(FIX::SecurityReqID(id), FIX::SecurityListRequestType(4));
      FIX::Session::sendToTarget(message, client.session);
    }
    if (verb == "status" && words >> id) {
      FIX44::SecurityStatusRequest message(FIX::SecurityStatusReqID(id), FIX::SubscriptionRequestType('0'));
      message.set(FIX::Symbol("BTC-USD"));
      FIX::Session::sendToTarget(message, client.session);
    }
    if (verb == "logout") break;
  }
  initiator.stop();
}
