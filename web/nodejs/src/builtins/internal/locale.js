// @ts-check
// The `toLocale…` methods and `localeCompare` for a container's default locale, en-US. The engine has no Intl.

import { limit } from "../../core/index.js";

/** @param {unknown[]} settings The arguments `locales` and `options`. */
function requireDefaults([locales, options]) {
  const hasOptions = Object.entries(options ?? {}).some(([name, value]) => name !== "timeZone" || value !== "UTC");
  if (hasOptions || !["", "en", "en-US"].includes(String(locales ?? "")))
    throw limit("Intl (locales and their options)");
}

/**
 * @param {number} value
 * @param {unknown[]} settings
 */
function formatNumber(value, ...settings) {
  requireDefaults(settings);
  const digits = String(Number(value.toFixed(3))).replace("Infinity", "∞");
  return digits.replace(/\d+/, (whole) => whole.replace(/\B(?=(\d{3})+$)/g, ","));
}

/** @type {(format: (date: Date) => string) => (date: Date, ...settings: unknown[]) => string} */
const dateFormatter =
  (format) =>
  (date, ...settings) => {
    requireDefaults(settings);
    return Number.isNaN(date.getTime()) ? "Invalid Date" : format(date);
  };

const formatDate = dateFormatter((date) => `${date.getMonth() + 1}/${date.getDate()}/${date.getFullYear()}`);
const formatTime = dateFormatter(
  (date) => `${date.getHours() % 12 || 12}${date.toTimeString().slice(2, 8)} ${date.getHours() < 12 ? "AM" : "PM"}`,
);
const formatDateTime = dateFormatter((date) => `${formatDate(date)}, ${formatTime(date)}`);

/**
 * Orders by letters, then by accents, then with lowercase first. Punctuation is ordered by code point.
 * @param {string} left
 * @param {string} right
 * @param {unknown[]} settings
 */
function compare(left, right, ...settings) {
  requireDefaults(settings);
  /** @param {string} text */
  function sortKey(text) {
    const accented = text.normalize("NFD").toLowerCase();
    return `${accented.replace(/\p{M}/gu, "")}\0${accented}\0${text.replace(/\p{Lu}/gu, "\uffff")}`;
  }
  const [leftKey, rightKey] = [left, right].map(String).map(sortKey);
  return Number(leftKey > rightKey) - Number(leftKey < rightKey);
}

export default { compare, formatDate, formatDateTime, formatNumber, formatTime };
