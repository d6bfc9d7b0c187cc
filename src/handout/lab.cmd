@echo off
rem The Windows equivalent of the lab script: .\lab rsm1 -run 4A
setlocal EnableExtensions DisableDelayedExpansion
set "LAB_FROM=%CD%"
set LAB_PROGRAM=.\lab
cd /d "%~dp0"
if /i "%LAB_FROM%" == "%CD%" (set LAB_FROM=) else set LAB_PROGRAM="%~dp0lab"
set JAVA_TOOL_OPTIONS=
set JDK_JAVA_OPTIONS=
set _JAVA_OPTIONS=

rem Try JAVA_HOME first, then the java on the PATH, then the usual installation folders.
set JDK=
if defined JAVA_HOME call :try "%JAVA_HOME%"
for %%j in (java.exe) do if not "%%~$PATH:j" == "" call :try "%%~dp$PATH:j.."
for %%d in ("%ProgramFiles%\Eclipse Adoptium" "%ProgramFiles%\Java" "%ProgramFiles%\Microsoft" "%ProgramFiles%\Zulu" "%ProgramFiles%\Amazon Corretto" "%USERPROFILE%\.jdks") do (
  for /f "delims=" %%j in ('dir /b /ad %%d 2^>nul') do call :try "%%~d\%%j"
)
if defined JDK goto run
echo Cannot find a HotSpot JDK, version 25 or newer. Install one (for example, from adoptium.net) or point JAVA_HOME at it>&2
exit /b 2

:run
rem Switch to UTF-8, because the output contains characters that the default code pages lack.
for /f "tokens=2 delims=:." %%p in ('chcp') do set PAGE=%%p
chcp 65001 >nul
"%JDK%\bin\java" -Dstdout.encoding=UTF-8 -Dstderr.encoding=UTF-8 -jar lib\kit.jar %*
set STATUS=%ERRORLEVEL%
chcp %PAGE% >nul
exit /b %STATUS%

rem Sets JDK to the given folder if it contains a JDK that the kit can use.
:try
if defined JDK exit /b
if not exist "%~1\bin\javac.exe" exit /b
set RELEASE="0"
set OPENJ9=
for /f "usebackq tokens=1,2 delims==." %%a in ("%~1\release") do (
  if %%a == JAVA_VERSION set RELEASE=%%b
  if /i %%b == "Openj9" set OPENJ9=yes
  if /i %%b == "IBM Corporation" set OPENJ9=yes
)
if defined OPENJ9 exit /b
set RELEASE=%RELEASE:"=%
if %RELEASE% geq 25 set "JDK=%~1"
exit /b
