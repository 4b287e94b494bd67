import { type Html, html } from "./html.ts";

/**
 * Styles of the staff's pages. The first sheet stands in for the web UI's `tokens.css` and shell. A screen that shows such
 * a page takes only the second.
 */
export const STAFF_STYLES: Html = html`<style>
    :root {
      --background: light-dark(#f4f5f7, #0e1116);
      --panel: light-dark(#ffffff, #151a21);
      --line: light-dark(#dfe3e9, #232a34);
      --text: light-dark(#1b2430, #d7dde5);
      --dim: light-dark(#596575, #8a96a5);
      --sell: light-dark(#bf2f44, #f07382);
      --accent: light-dark(#1c5fc4, #6aa7fb);
      --selected: light-dark(#e7eff9, #1d2733);
      --on-colour: light-dark(#ffffff, #07130f);
      color-scheme: light dark;
    }
    * {
      box-sizing: border-box;
      margin: 0;
    }
    body {
      background: var(--background);
      color: var(--text);
      font:
        13px/1.45 Inter,
        "Segoe UI",
        system-ui,
        sans-serif;
    }
    header {
      padding: 12px 16px;
      border-bottom: 1px solid var(--line);
      background: var(--panel);
      font-weight: 700;
    }
    header a {
      color: inherit;
    }
    @media print {
      :root {
        color-scheme: light;
      }
      header {
        display: none;
      }
    }
  </style>
  <style id="staff-page-style">
    .staff-page {
      display: grid;
      grid-template-columns: minmax(0, 1fr);
      gap: 12px;
      max-width: 1400px;
      margin: auto;
      padding: 16px;
      font-size: 13px;
      font-variant-numeric: tabular-nums;

      h1 {
        font-size: 17px;
      }
      h2 {
        font-size: 14px;
      }
      a,
      summary {
        color: var(--accent);
        cursor: pointer;
      }
      .panels {
        display: grid;
        grid-template-columns: repeat(auto-fit, minmax(min(100%, 380px), 1fr));
        gap: 12px;
      }
      section,
      .bill,
      & > table {
        border: 1px solid var(--line);
        border-radius: 8px;
        background: var(--panel);
      }
      section,
      .bill {
        display: grid;
        grid-template-columns: minmax(0, 1fr);
        gap: 10px;
        align-content: start;
        padding: 14px;
      }
      .scroll {
        overflow-x: auto;
      }
      table {
        width: 100%;
        border-collapse: collapse;
      }
      th,
      td {
        padding: 7px 10px;
        border-bottom: 1px solid var(--line);
        text-align: start;
        vertical-align: baseline;
        white-space: normal;
      }
      th,
      .dim,
      label {
        color: var(--dim);
        font-weight: 400;
      }
      tr:last-child > td {
        border-bottom: 0;
      }
      .amount,
      .bill :is(th, td):last-child {
        text-align: end;
        white-space: nowrap;
      }
      form:not(:has(table, section)) {
        display: flex;
        flex-wrap: wrap;
        gap: 8px;
        align-items: end;
      }
      form:has(table, section) {
        display: grid;
        grid-template-columns: minmax(0, 1fr);
        gap: 12px;
        justify-items: stretch;
      }
      .fields {
        display: grid;
        grid-template-columns: repeat(auto-fill, minmax(min(100%, 240px), 1fr));
        gap: 10px;

        label {
          grid-template-columns: minmax(0, 1fr);
        }
      }
      .beside {
        display: flex;
        flex-wrap: wrap;
        gap: 4px 12px;
        align-items: baseline;
      }
      section > button {
        justify-self: start;
      }
      nav {
        display: flex;
        gap: 16px;
      }
      details > :not(summary) {
        margin-top: 8px;
      }
      label {
        display: inline-grid;
        gap: 3px;
        max-width: 100%;
      }
      input:not([type="checkbox"], [type="radio"]),
      select,
      textarea,
      button {
        min-height: 34px;
        max-width: 100%;
        padding: 6px 10px;
        border: 1px solid var(--line);
        border-radius: 7px;
        background: var(--panel);
        color: var(--text);
        font: inherit;
        field-sizing: fixed;
      }
      button {
        border-color: transparent;
        background: var(--accent);
        color: var(--on-colour);
        font-weight: 600;
        cursor: pointer;
      }
      ::file-selector-button {
        margin-right: 8px;
        border: 0;
        border-radius: 5px;
        background: var(--selected);
        color: var(--text);
        font: inherit;
      }
      button.quiet {
        background: var(--selected);
        color: var(--text);
      }
      [role="status"],
      [role="alert"] {
        padding: 10px 14px;
        border-left: 3px solid var(--accent);
        background: var(--panel);
      }
      [role="alert"] {
        border-color: var(--sell);
      }
      iframe {
        width: 100%;
        height: 70vh;
        border: 1px solid var(--line);
        background: white;
      }
      pre,
      .lines {
        white-space: pre-wrap;
      }
      .bill {
        max-width: 50rem;
        break-inside: avoid;
      }
      @media screen and (width < 640px) {
        .records {
          tr:first-child,
          td:empty {
            display: none;
          }
          tr {
            display: grid;
            gap: 3px;
            padding: 8px 0;
            border-top: 1px solid var(--line);
          }
          td {
            display: grid;
            grid-template-columns: 7.5em minmax(0, 1fr);
            gap: 10px;
            align-items: baseline;
            padding: 0;
            border: 0;
            text-align: start;
            overflow-wrap: anywhere;
          }
          td::before {
            content: attr(data-label);
            color: var(--dim);
            white-space: normal;
          }
        }
      }
      @media print {
        nav,
        .unprinted {
          display: none;
        }
        .bill {
          padding: 0;
          border: 0;
        }
      }
    }
  </style>`;
