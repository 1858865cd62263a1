/**
 * Changing items of configuration: the editor, rollback, deletion and undeletion, and the ways by which a change goes live.
 *
 * Nothing is published that was not shown as a difference to the current version. All that was typed travels with the forms, so
 * it outlives a refusal, somebody who was faster, and the session. Must not know: how change sets are reviewed, or how gray
 * releases go on after they began.
 *
 * <h2>Design</h2>
 *
 * <p>The console edits items with CodeMirror 6. Its packages come from Maven Central (mvnpm) as dependencies of a build
 * step, which joins them into one minified module with the Closure Compiler. The step runs on the JVM, and only if a
 * package or the list of exports has changed. The packages' license texts head the module, and the server's
 * {@code THIRD-PARTY.txt} and SBOM list them.
 * <ul>
 * <li>The textarea stays the form's field. CodeMirror hides it and copies its text into it. Without script, or if the
 *     module does not load, the form works as it is.
 * <li>The server checks. Findings, fixes and effects come with the live check; {@code editor-contract.js} has their
 *     types. The browser only finds the property at the cursor, from the indentation.
 * <li>One tokenizer, {@code syntax.js}, colours all formats in the editor, on the item's page and in differences. The
 *     last two use the CSS Custom Highlight API and do not load CodeMirror. Older browsers show them without colours.
 * <li>Styles by nonce. CodeMirror adds one style element. Only the editor's page has a nonce in {@code style-src}, and
 *     {@code script-src} has none.
 * </ul>
 *
 * <p>Rejected alternatives:
 * <ul>
 * <li>The packages as they are, with an import map. They are not minified, and the map would be an inline script.
 * <li>esbuild or Rollup. They need a native program for each platform, or Node.js.
 * <li>The packages' jars in the server. Spring Boot would serve their files outside {@code /console}.
 * <li>CodeMirror's grammars. Other pages would need a second way to colour, and properties and TOML have none.
 * <li>Monaco. It is many times larger and needs inline styles.
 * </ul>
 */
@NullMarked
package dev.roster.console.editor;

import org.jspecify.annotations.NullMarked;
