/** The bindings of crates/page/headless, which `cargo xtask package` generates. */
export function initSync(options: { module: Uint8Array }): unknown;
export function readDataWith(reader: (name: string) => string): void;

export function lessonLink(source: string): string;
export function initialDiagram(source: string): string | undefined;
export function timelineWarnings(source: string): string[];
export function isScene(source: string): boolean;
export function sceneLink(source: string): string;
export function scenePicture(scene: string, width: number, height: number): { svg: string; summary: string; free(): void };
export function courseTemplate(): string[];
export function validateCourse(paths: string[], texts: string[]): string | undefined;

export class CourseSelection {
  constructor(paths: string[], texts: string[], outerPrefixes: string[], outerTexts: string[]);
  published(): string[];
  notes(irregular: string[]): string[];
  free(): void;
}

export class CourseCheck {
  constructor();
  omitIfTooLarge(path: string, sizeBytes: number): boolean;
  add(path: string, content: Uint8Array): void;
  play(isJson: boolean): string;
  hasPassed(byVerdicts: boolean): boolean;
  free(): void;
}

export class CourseListing {
  constructor();
  add(path: string, content: Uint8Array): string[];
  warnings(): string[];
  guide(): { pages: string[]; notes: string[]; free(): void };
  siteFiles(page: string): string[];
  free(): void;
}

export class LessonFile {
  constructor(bytes: Uint8Array);
  base(): string | undefined;
  inherit(bytes: Uint8Array): void;
  hasSteps(): boolean;
  check(): { problems: string[]; warnings: string[] };
  link(): string;
  linkWarning(path: string): string | undefined;
}

export class Simulator {
  constructor(source: string);
  seconds(): number;
  wait(seconds: number): void;
  run(line: string, limitSeconds: number): { text: string; code: number | undefined; free(): void };
  link(diagram: string): string;
  picture(diagram: string, width: number, height: number): { svg: string; summary: string; lacksObjects: boolean; free(): void };
  free(): void;
}
