// What people do with the header. `hands.mjs` exports these too.

/** Chooses an item of the More menu: Find, Settings or Help. */
export async function more(page, name) {
  await page.locator("#more > summary").click();
  await page.locator("#more").getByRole("button", { name }).click();
}

/** Chooses the command or place with exactly this name in Find. */
export async function find(page, name) {
  await page.locator("#more > summary").click();
  await page.locator("#more li > button").first().click();
  await page.locator(".find input").fill(name);
  await page.locator("#hits[aria-busy=false] [role=option]").filter({ has: page.getByText(name, { exact: true }).and(page.locator("b")) }).first().click();
}

/** Goes to Playground, Learn or Teach. Where a breadcrumb replaces the doors, it uses Find. */
export async function door(page, name) {
  await page.locator(".header > :is(.doors, .breadcrumb)").waitFor();
  if (!(await page.locator(".doors").count())) return find(page, name);
  await page.locator(".doors").getByRole("button", { name, exact: true }).click();
}

/** Chooses an item of the My cluster menu. */
export async function myCluster(page, name) {
  await page.locator("#my-cluster > summary").click();
  await page.locator("#my-cluster").getByRole("button", { name }).first().click();
}

/** Opens a file through My cluster, in any language. `file` is a path, or a name with a MIME type and a buffer. */
export async function openFile(page, file) {
  await page.locator("#my-cluster > summary").click();
  await page.locator("#my-cluster li > button").nth(1).click();
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), page.locator("dialog .button-row > button").first().click()]);
  await chooser.setFiles(file);
}

/** Presents the open cluster. */
export const present = (page) => find(page, "Present");

/** Opens a built-in lecture from the Teach page. */
export async function presentLecture(page, number = 1) {
  await door(page, "Teach");
  await page.getByRole("button", { name: `Present lecture ${number}` }).click();
}

/** Chooses a theme or a language in Settings, in any language, and closes the dialog. */
export async function setting(page, name) {
  await page.locator("#more > summary").click();
  await page.locator("#more li > button").nth(1).click();
  await page.locator(".settings").getByRole("button", { name }).click();
  await page.locator("dialog .end button").click();
}

/** Presses a button of the Help dialog. */
export async function help(page, name) {
  await more(page, "Help");
  await page.getByRole("dialog").getByRole("button", { name }).click();
}
