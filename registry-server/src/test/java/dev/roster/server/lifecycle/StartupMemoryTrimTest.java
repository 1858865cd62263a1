package dev.roster.server.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.stream.Stream;
import javax.management.JMException;
import org.junit.jupiter.api.Test;

class StartupMemoryTrimTest {

    @Test
    void collectsAndLeavesTheSettingsOfTheHeapAsTheyWere() throws JMException {
        List<String> before = freeRatios();
        WeakReference<Object> garbage = new WeakReference<>(new Object());

        StartupMemoryTrim.drop();

        assertThat(garbage.get()).isNull();
        assertThat(freeRatios()).isEqualTo(before);
    }

    @Test
    void waitsForAQuietSecondAndLeavesABusyMemberAlone() {
        var allocated = List.of(50_000_000L, 9_000_000L, 100_000L).iterator();

        assertThat(StartupMemoryTrim.awaitQuiet(allocated::next)).isTrue();
        assertThat(allocated).isExhausted();
        assertThat(StartupMemoryTrim.awaitQuiet(() -> 50_000_000)).isFalse();
    }

    private static List<String> freeRatios() {
        HotSpotDiagnosticMXBean jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        return Stream.of("MinHeapFreeRatio", "MaxHeapFreeRatio").map(name -> jvm.getVMOption(name).getValue()).toList();
    }
}
