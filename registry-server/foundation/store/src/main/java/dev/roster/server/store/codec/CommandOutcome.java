package dev.roster.server.store.codec;

import dev.roster.server.store.CommandResult;
import dev.roster.server.store.StoreException;
import dev.roster.server.store.StoreException.DataVersionUnknownException;
import dev.roster.server.store.StoreException.InvalidCommandException;
import dev.roster.server.store.StoreException.KeyNotFoundException;
import dev.roster.server.store.StoreException.LeaseExistsException;
import dev.roster.server.store.StoreException.LeaseNotFoundException;
import dev.roster.server.store.StoreException.OutcomeUnknownException;
import dev.roster.server.store.StoreException.RevisionAheadException;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import dev.roster.server.store.StoreException.StateFullException;
import dev.roster.server.store.StoreException.StoreFullException;
import dev.roster.server.store.StoreException.StoreOverloadedException;
import dev.roster.server.store.StoreException.StoreUnavailableException;

/** The outcome of a command in a batch; identical on every replica. */
public sealed interface CommandOutcome {

    /** The command was carried out. */
    record Done(CommandResult result) implements CommandOutcome {}

    /**
     * The command was rejected and changed nothing.
     *
     * @param reason determined by the state: never overload, unavailability or an unknown outcome
     */
    record Refused(StoreException reason) implements CommandOutcome {
        public Refused {
            switch (reason) {
                case InvalidCommandException _,RevisionCompactedException _,RevisionAheadException _,KeyNotFoundException _,LeaseNotFoundException _,LeaseExistsException _ ->
                    {
                    }
                case StoreOverloadedException _,StoreFullException _,StateFullException _,StoreUnavailableException _,OutcomeUnknownException _,DataVersionUnknownException _ ->
                    throw new IllegalArgumentException("no reason that a state machine has", reason);
            }
        }
    }
}
