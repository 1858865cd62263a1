package dev.roster.server.security;

import dev.roster.server.security.AccessException.UnauthenticatedException;
import dev.roster.server.security.AccessException.UndecidedException;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Authenticates external identities in addition to Roster's users, tokens and applications. Roster's own credentials
 * are never sent to a provider, so they keep working during a provider outage.
 */
public final class ProviderAuthenticator implements Authenticator {
    private final Authenticator own;
    private final List<Provider> providers;
    private final Store store;
    private final CallerResolver callers;
    private final BooleanSupplier hasUsers;

    /**
     * Creates the authenticator.
     *
     * @param own authenticates Roster's own credentials
     * @param hasUsers false until the store has the data from before this start
     */
    public ProviderAuthenticator(Authenticator own, List<Provider> providers, Store store, CallerResolver callers,
            BooleanSupplier hasUsers) {
        this.own = own;
        this.providers = List.copyOf(providers);
        this.store = store;
        this.callers = callers;
        this.hasUsers = hasUsers;
    }

    @Override
    public Optional<Caller> withoutCredentials(String address) {
        return own.withoutCredentials(address);
    }

    @Override
    public Caller authenticate(Credentials credentials, String address) {
        if (!isForeign(credentials)) {
            return own.authenticate(credentials, address);
        }
        for (Provider provider : providers) {
            Optional<ExternalIdentity> voucher = provider.identify(credentials);
            if (voucher.isPresent()) {
                return admit(voucher.get(), means(credentials), address);
            }
        }
        throw new UnauthenticatedException("The token was issued neither by Roster nor by "
                + providers.stream().map(Provider::describe).collect(Collectors.joining(" or ")));
    }

    @Override
    public Optional<Caller> known(Credentials credentials, String address) {
        if (!isForeign(credentials)) {
            return own.known(credentials, address);
        }
        return providers.stream().flatMap(provider -> provider.known(credentials).stream()).findFirst()
                .flatMap(voucher -> callers.findCaller(store.view(), voucher, means(credentials), address));
    }

    private static boolean isForeign(Credentials credentials) {
        return switch (credentials) {
            case Credentials.Bearer bearer -> TokenSecret.parse(bearer.secret()).isEmpty();
            case Credentials.Password _,Credentials.Renewal _ -> false;
            case Credentials.Certificate _ -> true;
        };
    }

    private static Caller.Means means(Credentials credentials) {
        return switch (credentials) {
            case Credentials.Bearer _ -> Caller.Means.TOKEN;
            case Credentials.Password _,Credentials.Renewal _ -> Caller.Means.PASSWORD;
            case Credentials.Certificate _ -> Caller.Means.CERTIFICATE;
        };
    }

    /** Retries with a linearizable view, because the application may have just been created on another member. */
    private Caller admit(ExternalIdentity voucher, Caller.Means means, String address) {
        if (!hasUsers.getAsBoolean()) {
            throw UndecidedException.withoutLeader();
        }
        return callers.findCaller(store.view(), voucher, means, address).or(() -> {
            try {
                return callers.findCaller(Outcome.await(store.linearizableView()), voucher, means, address);
            } catch (StoreException e) {
                throw UndecidedException.withoutLeader();
            }
        }).orElseThrow(() -> new UnauthenticatedException(voucher.provider()
                + " identifies an application that does not exist; ask an admin of its namespace to create it"));
    }
}
