package dev.roster.server.api.security;

import dev.roster.api.security.ConsoleSessionRequest;
import dev.roster.api.security.ConsoleSessionState;
import dev.roster.server.security.Caller;
import dev.roster.server.security.ConsoleSessions;
import dev.roster.server.security.Role;
import dev.roster.server.security.WritePriority;
import dev.roster.server.web.Audited;
import dev.roster.server.web.NotAudited;
import dev.roster.server.web.OpenToAll;
import dev.roster.server.web.RequiresRole;
import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Stores the console's encrypted sessions. The handle is in a header, because paths end up in logs. */
@RestController
@RequestMapping("/api/v1/console-session")
final class ConsoleSessionController {
    private static final String HANDLE = "Roster-Session";
    private static final String BY_HANDLE = "the handle is the credential: the user's token is inside the session";

    private final ConsoleSessions sessions;

    ConsoleSessionController(ConsoleSessions sessions) {
        this.sessions = sessions;
    }

    @PostMapping
    @RequiresRole(Role.NONE)
    @Audited(value = "console-session.open", priority = WritePriority.ACCESS)
    @ResponseStatus(HttpStatus.CREATED)
    ConsoleSessionState open(Caller caller, @RequestHeader(name = HANDLE, required = false) @Nullable String handle,
            @RequestBody ConsoleSessionRequest request) {
        return state(sessions.open(caller, handle, request.data(), request.idleTimeout()));
    }

    @GetMapping
    @OpenToAll(because = BY_HANDLE)
    ConsoleSessionState read(@RequestHeader(name = HANDLE, required = false) @Nullable String handle) {
        return state(sessions.read(handle));
    }

    @PutMapping
    @RequiresRole(Role.NONE)
    @NotAudited(because = "the console refreshes a provider's tokens by itself, every few minutes")
    ConsoleSessionState replace(Caller caller, @RequestHeader(name = HANDLE, required = false) @Nullable String handle,
            @RequestParam("version") long version, @RequestBody ConsoleSessionRequest request) {
        return state(sessions.replace(caller, handle, version, request.data(), request.idleTimeout()));
    }

    @PostMapping("/lock")
    @OpenToAll(because = BY_HANDLE)
    @NotAudited(because = "it is part of refreshing a provider's tokens")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void lock(@RequestHeader(name = HANDLE, required = false) @Nullable String handle,
            @RequestParam("version") long version) {
        sessions.lock(handle, version);
    }

    @DeleteMapping
    @OpenToAll(because = BY_HANDLE)
    @NotAudited(because = "the request has no caller; the feature writes the entry in the name of the session's user")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void close(@RequestHeader(name = HANDLE, required = false) @Nullable String handle, HttpServletRequest request) {
        sessions.close(handle, request.getRemoteAddr());
    }

    private static ConsoleSessionState state(ConsoleSessions.Contents contents) {
        return new ConsoleSessionState(contents.data(), contents.version());
    }
}
