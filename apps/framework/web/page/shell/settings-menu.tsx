import type { JSX } from "preact";
import { Choice } from "../controls/choice.tsx";
import { later } from "../controls/later.tsx";
import { Segments } from "../controls/segments.tsx";
import { changeLook, look } from "../look/look.ts";
import { accountId, accountIds } from "../session/reference-data.ts";
import { client, signOut } from "../session/session.ts";
import { person } from "../session/person.ts";
import { isUtc } from "../units/time.ts";
import { firstScreen, visibleFeatures, workplace } from "./visible-features.ts";

const SignedIn = later(import("./signed-in.tsx").then((part) => part.SignedIn));

/** Closes the menu in code, because its button disappears with the account. */
function leave(isEverywhere: boolean): void {
  document.getElementById("settings")!.hidePopover();
  signOut(isEverywhere);
}

/** Menu with the account in use and the appearance of the page. */
export function SettingsMenu(): JSX.Element {
  const { theme } = look.value;
  const hasAccount = accountId.value !== 0 && workplace.value === undefined;
  const name = (workplace.value ?? firstScreen()) === undefined ? undefined : person.value?.name;
  return (
    <>
      <button type="button" class="settings-button" popovertarget="settings">
        {name ?? (hasAccount ? `Account ${accountId.value}` : "Settings")} <span aria-hidden="true">▾</span>
      </button>
      <div id="settings" popover="auto" class="settings">
        <SignedIn />
        {hasAccount && (
          <Choice
            label="Account"
            options={accountIds.value.map((id) => [id, String(id)] as const)}
            value={accountId.value}
            onChange={(value) => (accountId.value = value)}
          />
        )}
        <Segments
          label="Theme"
          options={[
            ["dark", "Dark"],
            ["light", "Light"],
          ]}
          value={theme}
          onChange={(value) => changeLook({ theme: value })}
        />
        {visibleFeatures.value.map(({ Settings }, at) => Settings && <Settings key={at} />)}
        <Segments
          label="Time zone"
          options={[
            ["local", "Local time"],
            ["utc", "UTC"],
          ]}
          value={isUtc.value ? "utc" : "local"}
          onChange={(value) => (isUtc.value = value === "utc")}
        />
        <p class="settings-links">
          <a href="/docs">API documentation</a>
          {client.value !== undefined && (
            <button type="button" class="link-button" onClick={() => leave(false)}>
              Sign out
            </button>
          )}
          {person.value !== undefined && (
            <button type="button" class="link-button" onClick={() => leave(true)}>
              On all devices
            </button>
          )}
        </p>
      </div>
    </>
  );
}
