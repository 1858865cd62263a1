/**
 * Many items at once: imports of archives, copies of other namespaces, and exports.
 *
 * What an archive is and what becomes of it decides the server; what it took each entry for is shown as it says it. Must not know:
 * services, access.
 */
@NullMarked
package dev.roster.console.imports;

import org.jspecify.annotations.NullMarked;
