package dev.roster.server.boot;

import dev.roster.console.RosterConsole;
import dev.roster.server.lifecycle.CarrierWatchdog;
import dev.roster.server.settings.IneffectiveSettings;
import dev.roster.server.settings.Program;
import org.springframework.boot.context.event.ApplicationPreparedEvent;

/** Prepares the standalone console, which runs from the server's jar but cannot depend on its code. */
final class ConsoleStartup implements RosterConsole.Listener {
    @Override
    public void onApplicationEvent(ApplicationPreparedEvent event) {
        IneffectiveSettings.check(event.getApplicationContext().getEnvironment(), Program.CONSOLE);
        CarrierWatchdog.start();
    }
}
