import { id, optional, u32, utf8 } from "../../contract/fields.ts";
import { addedIn } from "../messages/contract-part.ts";
import { buyers, office } from "../ticketing-roles.ts";
import { CONTACTS } from "../ticketing-versions.ts";

const accountId = u32("the customer's account");
const name = utf8(100, "name of the customer; may be empty");
const mail = utf8(254, "mail address of the customer; may be empty");

/** Customers part of the contract: names and email addresses of customers. */
export const customersPart = addedIn(CONTACTS, {
  commands: {
    StoreContact: {
      id: 240,
      doc: "Stores a customer's name and mail address in place of the former ones. Without both, the office forgets the customer's data.",
      example: { accountId: 1, name: "Ann Lee", mail: "ann@example.org" },
      roles: buyers,
      reply: "ContactStored",
      fields: { accountId, name, mail },
    },
    ForgetCustomer: {
      id: 331,
      doc: "Deletes name, mail address, language and custom fields of all accounts with this mail address. Their tickets and receipts stay.",
      example: { mail: "ann@example.org" },
      roles: office,
      reply: "CustomerForgotten",
      fields: { mail },
    },
    ForgetGuest: {
      id: 338,
      doc: "Deletes a name that the window has noted with sales, and their custom fields. Their tickets and receipts stay.",
      example: { name: "Ann Lee" },
      roles: office,
      reply: "GuestForgotten",
      fields: { name: utf8(100, "name of the guest, in capital or small letters") },
    },
  },
  queries: {
    Contact: {
      id: 241,
      doc: "Returns the name and mail address of a customer, for the customer and the office.",
      reply: "ContactDetails",
      fields: { accountId },
    },
  },
  replies: {
    ContactStored: { id: 242, doc: "The name and mail address are stored.", fields: { accountId } },
    CustomerForgotten: {
      id: 332,
      doc: "The customer's data are deleted.",
      fields: { accountCount: u32("number of accounts that had the mail address") },
    },
    GuestForgotten: {
      id: 339,
      doc: "The guest's name is deleted.",
      fields: { saleCount: u32("number of sales that had the name") },
    },
    ContactDetails: {
      id: 243,
      doc: "Name and mail address of a customer; empty if the customer gave none.",
      fields: { accountId, name, mail },
    },
  },
  events: {
    GuestNamed: {
      id: 244,
      doc: "A customer gave a name, or the window sold tickets to a guest with a name. An empty name deletes the former one.",
      channel: "customer",
      fields: {
        accountId,
        holdId: optional(id("hold of the sale at the window; absent for the name of the account's customer")),
        name,
      },
    },
  },
});
