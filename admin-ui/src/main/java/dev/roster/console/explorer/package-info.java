/**
 * The API explorer: shows the server's OpenAPI document and sends its operations as the signed-in user.
 *
 * <p>It is rendered on the server because the browser never holds the session's token. Swagger UI would need that token
 * or a general proxy. Only documented operations, parameters and headers are sent; the API authorizes and audits them.
 */
@NullMarked
package dev.roster.console.explorer;

import org.jspecify.annotations.NullMarked;
