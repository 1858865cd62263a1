package dev.roster.client.flags;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * flagd's {@code fractional}, as in its Java provider since 0.13:
 * the 32-bit MurmurHash3 of a key is scaled to the sum of the weights. Any change here
 * would move users between variants.
 */
final class Fractional implements Rule {
    private final Rule key;
    private final Rule[] variants;
    private final Rule[] weights;

    Fractional(Rule key, Rule[] variants, Rule[] weights) {
        this.key = key;
        this.variants = variants;
        this.weights = weights;
    }

    @Override
    public @Nullable Object apply(Evaluation evaluation) {
        Object given = evaluation.value(key);
        if (!(given instanceof String text)) {
            if (given instanceof Number) {
                evaluation.noteNumberAsKey();
            }
            return null;
        }
        long[] ends = new long[weights.length];
        long total = 0;
        for (int i = 0; i < ends.length; i++) {
            if (!(evaluation.value(weights[i]) instanceof Number weight)
                    || weight.doubleValue() != Math.rint(weight.doubleValue())) {
                return null;
            }
            // A weight that is computed from the time is negative before its rollout starts.
            total += Math.max(0, (int) weight.doubleValue());
            ends[i] = total;
        }
        if (total == 0 || total > Integer.MAX_VALUE) {
            return null;
        }
        long bucket = (Integer.toUnsignedLong(murmur3(text.getBytes(StandardCharsets.UTF_8))) * total) >>> 32;
        int chosen = 0;
        while (bucket >= ends[chosen]) {
            chosen++;
        }
        return evaluation.value(variants[chosen]);
    }

    static int murmur3(byte[] bytes) {
        int hash = 0;
        int block = 0;
        for (int i = 0; i < bytes.length; i++) {
            block |= (bytes[i] & 0xff) << (8 * (i & 3));
            if ((i & 3) == 3) {
                hash = Integer.rotateLeft(hash ^ scramble(block), 13) * 5 + 0xe6546b64;
                block = 0;
            }
        }
        hash ^= scramble(block) ^ bytes.length;
        hash = (hash ^ (hash >>> 16)) * 0x85ebca6b;
        hash = (hash ^ (hash >>> 13)) * 0xc2b2ae35;
        return hash ^ (hash >>> 16);
    }

    private static int scramble(int block) {
        return Integer.rotateLeft(block * 0xcc9e2d51, 15) * 0x1b873593;
    }
}
