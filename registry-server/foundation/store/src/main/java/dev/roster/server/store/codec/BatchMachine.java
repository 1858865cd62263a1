package dev.roster.server.store.codec;

import dev.roster.server.store.Command;
import dev.roster.server.store.StoreException;
import dev.roster.server.store.state.StateImage;
import dev.roster.server.store.state.StateMachine;
import java.io.DataInput;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Applies batches to a state machine exactly once, however often they are proposed; deterministic, like the machine
 * itself. The outcomes of a batch are cached until its proposer acknowledges them, and are part of the image.
 *
 * <p>Confined to the engine's thread; another thread may write the image.
 */
public final class BatchMachine {
    private final StateMachine machine;
    private ClientTable clients = new ClientTable();

    /** Creates a machine with an empty cache. Nothing else may apply to the state machine or restore it. */
    public BatchMachine(StateMachine machine) {
        this.machine = machine;
    }

    /** Returns the state machine that batches are applied to. */
    public StateMachine stateMachine() {
        return machine;
    }

    /**
     * Applies a log entry.
     *
     * @param time the time of the entry, for the state machine: what is remembered of batches does not depend on it
     * @param batch as {@link CommandCodec#encodeBatch} made it
     * @return outcomes for {@link CommandCodec#decodeOutcomes}, as many as commands. Empty if the batch was applied, or
     *     abandoned by its proposer, too long ago to be cached: it is not applied again, and its outcomes are unknown
     * @throws dev.roster.server.store.CorruptStateException if the bytes are no batch; the replica must stop
     */
    public byte[] apply(Instant time, byte[] batch) {
        return apply(time, CommandCodec.decodeBatch(batch));
    }

    /** Applies a log entry, as {@link #apply(Instant, byte[])} does. */
    public byte[] apply(Instant time, Batch batch) {
        ClientTable.Client client = clients.touch(batch.clientId(), batch.oldestOutstanding());
        byte[] remembered = client.find(batch.sequence());
        if (remembered != null) {
            return remembered;
        }
        List<CommandOutcome> outcomes = new ArrayList<>(batch.commands().size());
        for (Command command : batch.commands()) {
            outcomes.add(apply(time, command));
        }
        byte[] encoded = CommandCodec.encodeOutcomes(outcomes);
        clients.remember(client, batch.sequence(), encoded);
        return encoded;
    }

    private CommandOutcome apply(Instant time, Command command) {
        try {
            return new CommandOutcome.Done(machine.apply(time, command));
        } catch (StoreException refused) {
            return new CommandOutcome.Refused(refused);
        }
    }

    /** Returns an image of what is remembered and of the state machine, as {@link StateMachine#image} does. */
    public StateImage image() {
        return new BatchMachineImage(clients.copy(), machine.image());
    }

    /** Replaces what is remembered and the state machine's state by an image, as {@link StateMachine#restore} does. */
    public void restore(DataInput input) throws IOException {
        ClientTable restored = BatchMachineImage.readClients(input);
        machine.restore(input);
        clients = restored;
    }

    /**
     * Commands that are proposed together, as one log entry.
     *
     * @param clientId names the proposer for as long as it runs; chosen at random
     * @param sequence numbers the batches of the proposer, 0 and up; a batch that is proposed again keeps its number
     * @param oldestOutstanding the least number that the proposer may still propose again: it knows the outcomes of all before
     * @param commands applied in this order, each by itself; at most {@link #MAX_COMMANDS}
     */
    public record Batch(long clientId, long sequence, long oldestOutstanding, List<Command> commands) {

        /** Maximum commands per batch: more gained nothing in measurements. */
        public static final int MAX_COMMANDS = 1024;

        public Batch {
            commands = List.copyOf(commands);
            if (oldestOutstanding < 0 || sequence < oldestOutstanding) {
                throw new IllegalArgumentException(
                        "sequence is " + sequence + ", expected " + oldestOutstanding + " or more, and that 0 or more");
            }
            if (commands.size() > MAX_COMMANDS) {
                throw new IllegalArgumentException(commands.size() + " commands, expected at most " + MAX_COMMANDS);
            }
        }
    }
}
