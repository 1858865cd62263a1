package dev.roster.cli.command;

import java.util.List;
import picocli.CommandLine.ParentCommand;

/** A command whose actions are created on demand, since picocli takes milliseconds to read each one. */
public interface CommandGroup {

    /** Returns the classes of its actions, which get the group by {@link ParentCommand}. */
    List<Class<?>> actions();
}
