@echo off
rem Runs Roster's command line with the Java of JAVA_HOME, or else of the PATH. 'roster help' lists the commands.
setlocal
for %%j in (java.exe) do set "CLI_JAVA=%%~$PATH:j"
if defined JAVA_HOME set "CLI_JAVA=%JAVA_HOME%\bin\java.exe"
if not exist "%CLI_JAVA%" goto missing
"%CLI_JAVA%" -XX:TieredStopAtLevel=1 -XX:-UsePerfData -XX:+DisplayVMOutputToStderr -Xlog:disable -Xlog:all=warning:stderr -cp "%~dp0..\lib\*" dev.roster.cli.RosterCli %*
exit /b %ERRORLEVEL%

:missing
>&2 echo roster: no Java found; set JAVA_HOME to a Java 17 or newer, or unset it and put java on the PATH
exit /b 1
