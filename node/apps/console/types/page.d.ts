// What all pages share. The names in this folder are global, so a script uses them without an import.

/** Lists nest; null and false are left out. */
type Content = Node | string | number | boolean | null | undefined | Content[];
type Page = import("../frame/app.js").Page;
type Shown = import("../pages/slots.js").Shown;

/** A form's entries or an address's fields, by their names. */
type Values = Record<string, string>;
/** The fields of a question or an address, or the members of a request. */
type Fields = Record<string, unknown>;
/** As the node writes it, or in milliseconds. */
type Time = string | number;
type Progress = ReturnType<typeof import("../pages/forms.js").progress>;
type Reload = () => Promise<void>;

type FieldEvent = Event & { target: HTMLInputElement };
/** An element's attributes and listeners. */
interface Props {
  [name: string]: unknown;
  maxlength?: number;
  onchange?: (event: FieldEvent) => unknown;
  oninput?: (event: FieldEvent) => unknown;
  onclick?: (event: MouseEvent & { target: HTMLElement }) => unknown;
  onkeydown?: (event: KeyboardEvent) => unknown;
  onsubmit?: (event: SubmitEvent) => unknown;
}

interface Column<Row> {
  head: Content;
  cell: (row: Row) => Content;
  /** What the column sorts by, if its text would mislead, such as "2 days ago". False: it does not sort. */
  by?: ((row: Row) => string | number | undefined) | false;
  class?: string;
}
/** A column that is false is left out. */
type Columns<Row> = (Column<Row> | false)[];

/** Whatever is thrown: the browser's errors, and the node's refusals (Refused in ask.js). */
interface Failure extends Error {
  status?: number;
  code?: string;
  reason?: string;
  id?: string;
  values?: Record<string, string | number>;
  answer?: Refusal;
}

interface Array<T> {
  filter(predicate: BooleanConstructor): Exclude<T, false | 0 | "" | null | undefined>[];
}
interface Promise<T> {
  catch<Other = never>(failed: (error: Failure) => Other | PromiseLike<Other>): Promise<T | Other>;
}
