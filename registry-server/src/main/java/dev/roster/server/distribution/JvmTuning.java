package dev.roster.server.distribution;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Chooses the JVM options that depend on the machine and on the user's own options, and restarts the JVM with them in
 * the same process. The first JVM has already worked out the container's limits and read the user's options from all
 * their sources. It is also a complete server, which goes on untuned if a restart is unsafe or fails.
 *
 * @param options all options of this JVM
 * @param oldSpaceBytes the old generation's initial size if the collector copies a cache's objects there, otherwise
 *     {@link Long#MAX_VALUE}
 * @param compressedPointers which the cache needs; false with ZGC, or a heap of about 32 GiB or more
 */
public record JvmTuning(List<String> options, boolean linux, int processors, long maxHeapBytes, long oldSpaceBytes,
        boolean compressedPointers) {
    private static final String OFF = "-Droster.jvm.tuning=false";

    /** The cache's objects take about 8 MB. The JVM aborts if they do not fit into the initial old generation. */
    private static final long MIN_OLD_SPACE = 24L << 20;
    private static final long INITIAL_HEAP = 64L << 20;

    /** Measured on two cores, where the optimizing compiler competes with requests for minutes. */
    private static final List<String> FEW_CORES = List.of(
            // With less inlining, it finishes much sooner.
            "FreqInlineSize=120", "InlineSmallCode=1000", "MaxInlineLevel=9",
            // With a cache, it would compile a method after 2,048 calls, and take 40 % of the start's CPU time.
            "Tier2InvokeNotifyFreqLog=14", "Tier2BackedgeNotifyFreqLog=19");

    /** These have already started, and may hold a port or a file. The JVM cannot use a cache with them either. */
    private static final String TOOL = "-(javaagent|agentlib|agentpath|Xrun|Dcom\\.sun\\.management|XX:StartFlightRecording)";
    private static final String OWN_SHARING = "-(Xshare|XX:[+-]?(AOTCache|AOTMode|AOTConfiguration|SharedArchiveFile"
            + "|SharedClassListFile|DumpLoadedClassList|ArchiveClassesAtExit|AutoCreateSharedArchive|RecordDynamicDumpInfo))";
    private static final String OWN_HEAP_LAYOUT = "-(Xms|Xmn|XX:(InitialHeapSize|InitialRAMPercentage|MinHeapSize"
            + "|NewSize|MaxNewSize|NewRatio))";

    private static final Pattern FLAGS_FILE_ENTRY = Pattern.compile("[^-]|-[A-WYZ]\\w+$");

    /** Restarts the server of a distribution with tuned options. Returns if this JVM is to go on. */
    public static void apply() {
        try {
            Distribution server = Distribution.running();
            if (!"false".equals(System.getProperty("roster.jvm.tuning")) && server.isAssembled()
                    && ProcessRestart.isSupported()) {
                List<String> added = ofThisJvm().choose(server.cache(), System.err::println);
                if (!added.isEmpty()) {
                    ProcessRestart.withOptions(added);
                }
            }
        } catch (IOException | RuntimeException | LinkageError e) {
            System.err.println("Starting without tuned JVM options: " + e);
        }
    }

    private static JvmTuning ofThisJvm() {
        long oldSpace = Long.MAX_VALUE;
        for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
            if (pool.getName().equals("Tenured Gen") || pool.getName().equals("PS Old Gen")) {
                oldSpace = pool.getUsage().getCommitted();
            }
        }
        Runtime runtime = Runtime.getRuntime();
        List<String> options = new ArrayList<>();
        for (String option : ManagementFactory.getRuntimeMXBean().getInputArguments()) {
            // The entries of a flags file come without their prefix.
            options.add(FLAGS_FILE_ENTRY.matcher(option).lookingAt() ? "-XX:" + option : option);
        }
        return new JvmTuning(options,
                "Linux".equals(System.getProperty("os.name")), runtime.availableProcessors(), runtime.maxMemory(),
                oldSpace, System.getProperty("java.vm.compressedOopsMode") != null);
    }

    /** Returns the options to add, none of which the user has set. None at all means that this JVM goes on. */
    @SuppressWarnings("MixedMutabilityReturnType")
    List<String> choose(AotCache cache, Consumer<String> notices) {
        // The first is also the mark of a restarted JVM, whatever value of that property wins.
        if (options.contains(OFF) || !has("-XX:Flags=")) {
            return List.of();
        }
        if (has(TOOL)) {
            notices.accept("Starting without the AOT cache and tuned JVM options, because an agent, JMX or a flight "
                    + "recording is on.");
            return List.of();
        }
        // Loading the server's classes would otherwise start three collections of the whole heap.
        List<String> flags = new ArrayList<>(List.of("MetaspaceSize=192m"));
        if (linux && !has("-XX:[+-]UseLargePages$")) {
            // They save page faults and TLB misses, above all in a virtual machine.
            flags.add("+UseTransparentHugePages");
        }
        if (processors <= 2) {
            flags.addAll(FEW_CORES);
        }
        List<String> added = new ArrayList<>(List.of(OFF));
        for (String flag : flags) {
            if (!has("-XX:[+-]?" + flag.replace("+", "").split("=", 2)[0] + "(=|$)")) {
                added.add("-XX:" + flag);
            }
        }
        added.addAll(cacheOptions(cache, notices));
        return added;
    }

    private List<String> cacheOptions(AotCache cache, Consumer<String> notices) {
        boolean compactHeaders = options.lastIndexOf("-XX:+UseCompactObjectHeaders") > options
                .lastIndexOf("-XX:-UseCompactObjectHeaders");
        if (!cache.exists() || !compressedPointers || !compactHeaders || has(OWN_SHARING)) {
            return List.of();
        }
        boolean fits = oldSpaceBytes >= MIN_OLD_SPACE;
        if (maxHeapBytes < INITIAL_HEAP || (!fits && has(OWN_HEAP_LAYOUT))) {
            notices.accept("Starting without the AOT cache, which needs an initial heap of 64 MiB (-Xms64m) with "
                    + "24 MiB for the old generation.");
            return List.of();
        }
        Optional<String> defect = cache.defect();
        if (defect.isPresent()) {
            notices.accept("Starting without the AOT cache, because " + cache.file() + " " + defect.get()
                    + ". Install or build Roster again to start faster.");
            return List.of();
        }
        String option = "-XX:AOTCache=" + cache.file();
        return fits ? List.of(option) : List.of(option, "-Xms" + (INITIAL_HEAP >> 20) + "m");
    }

    private boolean has(String start) {
        Pattern pattern = Pattern.compile(start);
        for (String option : options) {
            if (pattern.matcher(option).lookingAt()) {
                return true;
            }
        }
        return false;
    }
}
