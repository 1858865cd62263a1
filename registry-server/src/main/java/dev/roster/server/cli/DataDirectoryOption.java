package dev.roster.server.cli;

import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The data directory of a command. Its default is the server's, which the image sets by the environment. */
final class DataDirectoryOption {
    @Option(names = "--roster.data-dir", paramLabel = "FOLDER", defaultValue = "${env:ROSTER_DATADIR:-data}", description = "The member's data directory. Default: ROSTER_DATADIR or data.")
    Path path = Path.of("data");
}
