package dev.roster.server.security;

import dev.roster.server.store.Store;
import java.time.InstantSource;
import java.util.Optional;

/** The last step of authentication: external users get the name of their account, and blocked people are kept out. */
public final class AccountAuthenticator implements Authenticator {

    private final Authenticator others;
    private final Store store;
    private final CallerResolver callers;
    private final AccountRecorder recorder;

    public AccountAuthenticator(Authenticator others, Store store, CallerResolver callers, InstantSource clock) {
        this.others = others;
        this.store = store;
        this.callers = callers;
        this.recorder = new AccountRecorder(store, clock);
    }

    @Override
    public Optional<Caller> withoutCredentials(String address) {
        return others.withoutCredentials(address);
    }

    @Override
    public Optional<Caller> known(Credentials credentials, String address) {
        return others.known(credentials, address).flatMap(recorder::known)
                .filter(caller -> !callers.isBlocked(store.view(), caller));
    }

    @Override
    public Caller authenticate(Credentials credentials, String address) {
        Caller caller = recorder.record(others.authenticate(credentials, address));
        return callers.requireUnblocked(store.view(), caller);
    }
}
