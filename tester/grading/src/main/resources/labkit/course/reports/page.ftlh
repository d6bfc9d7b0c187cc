<#-- The frame and the macros that the feedback page and the class report share. Text from a
     submission goes in <bdi> or <pre>, so that it cannot reorder the text around it. -->

<#macro frame title class>
<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="UTF-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<title>${title}</title>
<style>
<#include "/viewer/theme.css" parse=false>
<#include "style.css" parse=false>
</style>
</head>
<body>
<main class="${class}">
<#nested>
</main>
</body>
</html>
</#macro>

<#function count number noun>
<#return number?string("#,##0") + " " + noun + (number == 1)?then("", "s")>
</#function>

<#-- Where a bug showed up. A long list of tests is folded. -->
<#macro seenIn bug>
<#if bug.tests?size lte 3>
<p>Seen in ${count(bug.runs, "run")} of <bdi>${bug.tests?join(", ")}</bdi></p>
<#else>
<details><summary>Seen in ${count(bug.runs, "run")} of ${bug.tests?size} tests</summary>
<p><bdi>${bug.tests?join(", ")}</bdi></p>
</details>
</#if>
</#macro>

<#-- A table that scrolls on its own when it does not fit, by keyboard too. -->
<#macro table label>
<div class="scroll" role="region" aria-label="${label}" tabindex="0">
<table>
<#nested>
</table>
</div>
</#macro>
