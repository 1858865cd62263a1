package dev.roster.system.chart;

import dev.roster.system.released.ReleasedServer;
import dev.roster.system.walkthrough.SampleProcess;
import dev.roster.test.JavaCommand;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The images that a {@link TestBed} can pull: the chart's default, which has the server of this build, the last
 * release, tagged with its commit, the controller, and the samples with any tag. An image is only the command of a JVM, unless a
 * test {@linkplain TestBed#load loads} a built one.
 */
final class Images {

    private static final String REPOSITORY = "roster:";

    private Images() {}

    /** Returns the entry point of an image, or nothing if there is no such image. */
    static Optional<List<String>> entryPoint(String image) throws IOException {
        if (image.equals(REPOSITORY + System.getProperty("roster.version"))) {
            return Optional.of(JavaCommand.ofImage());
        }
        if (image.equals("roster-controller:" + System.getProperty("roster.version"))) {
            return Optional.of(JavaCommand.ofController(SampleProcess.jar("kubernetes-controller")));
        }
        if (image.matches("(orders|inventory)-sample:.+")) {
            return Optional.of(JavaCommand.ofApplication(SampleProcess.jar(image.substring(0, image.indexOf(':')))));
        }
        if (image.equals(REPOSITORY + ReleasedServer.last())) {
            return Optional.of(JavaCommand.ofServer(ReleasedServer.last().jar()));
        }
        return Optional.empty();
    }
}
