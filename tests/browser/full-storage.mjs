// A storage that tests can fill and free. It stays full across a reload.

/** Makes IndexedDB refuse every write while the storage is full, as it does over its quota. Runs in the page. */
export function hookStorage() {
  const { put } = IDBObjectStore.prototype;
  IDBObjectStore.prototype.put = function (value) {
    const request = put.call(this, value);
    if (sessionStorage.getItem("storage-is-full")) this.transaction.abort();
    return request;
  };
}

/**
 * @param {import("playwright-core").Page} page A page that runs `hookStorage`.
 * @param {boolean} isFull
 */
export const setStorageFull = (page, isFull) => page.evaluate((value) => sessionStorage.setItem("storage-is-full", value), isFull ? "true" : "");
