import type { JSX } from "preact";
import { later } from "../controls/later.tsx";
import { accountId } from "../session/reference-data.ts";
import { person } from "../session/person.ts";
import { firstScreen, workplace } from "./visible-features.ts";

const Settings = later(import("./settings.tsx").then((part) => part.Settings));

/** Menu with the account in use and the appearance of the page. */
export function SettingsMenu(): JSX.Element {
  const hasAccount = accountId.value !== 0 && workplace.value === undefined;
  const name = (workplace.value ?? firstScreen()) === undefined ? undefined : person.value?.name;
  return (
    <>
      <button type="button" class="settings-button" popovertarget="settings">
        {name ?? (hasAccount ? `Account ${accountId.value}` : "Settings")} <span aria-hidden="true">▾</span>
      </button>
      <div id="settings" popover="auto" class="settings">
        <Settings hasAccount={hasAccount} />
      </div>
    </>
  );
}
