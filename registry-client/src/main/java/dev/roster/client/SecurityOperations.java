package dev.roster.client;

import dev.roster.api.Page;
import dev.roster.api.security.Identity;
import dev.roster.api.security.IssuedToken;
import dev.roster.api.security.Token;
import dev.roster.api.security.TokenRequest;
import dev.roster.api.security.User;
import dev.roster.api.security.UserRequest;

/**
 * Users and tokens. Thread-safe. Every method calls the server, blocks until it responds, and throws a
 * {@link RosterException} on failure.
 */
public interface SecurityOperations {

    /** Returns this client's authenticated identity. */
    Identity identity();

    /** Returns a page of the users, by name. Needs the role admin. */
    Page<User> users(PageRequest page);

    /** Creates or updates a user. Needs the role admin, except for one's own password. */
    User putUser(String name, UserRequest request);

    /** Deletes a user and its tokens. Needs the role admin. */
    void deleteUser(String name);

    /** Issues a token of the calling user. Not retried if the response is lost. */
    IssuedToken issueToken(TokenRequest request);

    /** Returns a page of the caller's tokens; for an admin, of all. */
    Page<Token> tokens(PageRequest page);

    /** Revokes a token. */
    void revokeToken(String id);

    /** Revokes the token that this client uses. */
    void revokeCurrentToken();
}
