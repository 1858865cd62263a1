// What the server sends to the editor's script. Types only; dev.roster.console.editor writes the JSON.
//
// Requests
//   Properties: GET the URL in the attribute data-properties-url of form[data-editor], with ?item=NAME added (the form's
//     field "name"; ask again when it changes). The response is KnownProperties, with an ETag. Any other status than 200
//     means no completion.
//   Check: POST the form to its action, with the headers Roster-Live-Check: true and Accept: text/html. The response is
//     the page without the text. Its [data-part] elements replace those of the same id, and the text content of one of
//     them, #assistance, is an Assistance in JSON. So one request serves the marks, the rail and the difference. A page
//     that is loaded has #assistance too. It is empty if the text was not checked.
//
// Positions refer to the text that was sent. Lines and columns count from 1, columns in UTF-16 code units, and ends are
// exclusive. Members without a value are left out. Texts are plain text, never HTML; labels are in the page's language.
//
// Secrets in the text
//   {cipher}rs1.<[A-Za-z0-9_-]+>  A stored secret, often in quotes. In XML and plain text {/cipher} may follow. It is
//     valid only unchanged and under its property: show it as one chip, and keep it in the text that is sent.
//   {secret}value  A new secret in plaintext, which is encrypted when it is saved. In XML and plain text it ends with
//     {/secret}. It stays editable. ${secret} is a placeholder, not a secret.

/**
 * @typedef {object} KnownProperties
 * @property {KnownProperty[]} properties ordered by name; empty if there is no metadata and no schema
 * @property {boolean} complete false if a limit left properties or their descriptions out
 */

/**
 * Compare names as Spring does: ignoring case, "-", "_" and list indexes.
 *
 * @typedef {object} KnownProperty
 * @property {string} name canonical and dotted, such as "server.port"; without list indexes
 * @property {string} [type] a Java type ("java.util.Map<java.lang.String,java.lang.String>") or a schema's ("integer")
 * @property {string} [defaultValue]
 * @property {string} [description]
 * @property {Deprecation} [deprecation] present if it is deprecated
 * @property {string[]} [values] values to offer, also "true" and "false"; for a map, the values of its entries
 * @property {boolean} [map] true if any key may follow the name, as in "logging.level.com.shop"
 * @property {string[]} [keys] keys to offer for a map
 */

/**
 * @typedef {object} Deprecation
 * @property {boolean} removed true if the application no longer reads the property
 * @property {string} [replacement] the property to use instead
 * @property {string} [reason]
 */

/**
 * @typedef {object} Assistance
 * @property {Finding[]} findings at most 200, errors first, then by position
 * @property {Effect[]} effects at most 200, by line, one for each line; empty while the text has a syntax error
 * @property {boolean} complete false if a limit left findings or effects out
 */

/**
 * @typedef {object} Range
 * @property {number} line
 * @property {number} column
 * @property {number} endLine
 * @property {number} endColumn equal to column only where the line has no character to mark
 */

/**
 * "error" prevents publishing, "warning" does not, and "info" marks text that Spring reads differently than it looks.
 *
 * @typedef {Range & { severity: 'error' | 'warning' | 'info', message: string, fix?: Fix }} Finding
 */

/**
 * Replaces its range, which can be on another line than the finding, with the text. The label is for the button.
 *
 * @typedef {Range & { text: string, label: string }} Fix
 */

/**
 * What publishing does to the property that begins on a changed line. Comments and removed lines have none.
 *
 * @typedef {object} Effect
 * @property {number} line
 * @property {string} property
 * @property {'live' | 'restart' | 'overridden' | 'unused' | 'unknown'} kind
 * @property {string} label two or three words to show beside the line, such as "Needs restart"
 * @property {string} detail sentences for a tooltip: what the instances reported, and what overrides the property
 */

export {};
