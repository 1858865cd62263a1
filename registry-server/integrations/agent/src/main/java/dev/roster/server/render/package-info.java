/**
 * Renders files from services, configuration and keys, and keeps them current, for programs that read only files.
 *
 * <p>Offers {@link dev.roster.server.render.Renderer}. It runs on the host of those programs as an ordinary client.
 * Templates and commands are local; everything from the servers is untrusted data.
 *
 * <h2>Design</h2>
 *
 * <p>Any client that may register an instance or write a key controls part of a file, and the renderer often runs as
 * root.
 * <ul>
 * <li>FreeMarker renders. Templates are given maps, lists and texts, and reach no Java object, no environment and no
 *     file outside the folder.
 * <li>{@code ${value}} writes only what is harmless in any place of the file, and fails otherwise.
 *     {@code ${quote(value)}} writes free text in the file's syntax.
 * <li>What a template reads is followed, so no list of services or keys has to be kept beside it.
 * <li>A service without instances keeps its last ones, so that the other services of the file stay current.
 * <li>Changes of services are acknowledged after the reload. A drain then means that the proxy sends nothing more.
 * <li>A pending reload is noted beside the file, so that a crash between writing and reloading loses nothing.
 * </ul>
 *
 * <p>Rejected alternatives: Thymeleaf's text mode is in the jar, but its expressions call Java methods and its loops
 * are hard to read. Mustache cannot filter, and writes nothing for a misspelt name. Quoting by itself is wrong wherever
 * the template has already opened a quote, and a template engine cannot know that.
 *
 * <p>The jar grows by 1.8 MB, which a server never loads. A file that cannot be brought up to date holds back the
 * acknowledgements of its client: drains run to their deadline, and name it.
 */
@NullMarked
package dev.roster.server.render;

import org.jspecify.annotations.NullMarked;
