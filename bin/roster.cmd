@echo off
rem Runs Roster from a clone on Windows. This file only finds a JDK 25; lib\WindowsLauncher.java does the rest.
setlocal
set "JDK_BIN="
if defined JAVA_HOME call :try "%JAVA_HOME%\bin"
if defined JAVA_25_HOME call :try "%JAVA_25_HOME%\bin"
for %%j in (javac.exe) do call :try "%%~dp$PATH:j"
for /d %%j in ("%ProgramFiles%\Eclipse Adoptium\*" "%ProgramFiles%\Java\*" "%ProgramFiles%\Microsoft\jdk-*" "%USERPROFILE%\.jdks\*") do call :try "%%~j\bin"
if not defined JDK_BIN goto missing
"%JDK_BIN%\java.exe" -XX:TieredStopAtLevel=1 -Djdk.lang.Process.allowAmbiguousCommands=false "%~dp0lib\WindowsLauncher.java" "%~dp0.." %*
exit /b %ERRORLEVEL%

:missing
>&2 echo roster: no JDK 25 or newer found in JAVA_HOME, JAVA_25_HOME, PATH or the usual folders.
>&2 echo Set JAVA_25_HOME, or get one: winget install EclipseAdoptium.Temurin.25.JDK
exit /b 1

:try
if defined JDK_BIN exit /b
if "%~1"=="" exit /b
"%~1\javac.exe" --release 25 --version >nul 2>&1 && set "JDK_BIN=%~1"
exit /b
