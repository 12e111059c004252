package main

import (
	"fmt"
	"strings"
)

var subjects = []string{"", "a", "ab", "WEB", "web\n", "a\nb", "12", "db-1.example:9100", "[prod] Disk", "]", "é", "É", "\U0001F525 hot",
	"a.b", "a\vb", "a{,2}", "αβγ", "K", "x y"}

var patterns = []string{``, `.*`, `.+`, `a|ab`, `a*?`, `(?U)a+b?`, `\[[^]]+\] .*`, `[][]`, `[]]`, `[\w-.]+:9100`, `[\d-z]+`, `[a\-z]`, `\x{e9}`,
	`\xe9`, `[\x{1F300}-\x{1F6FF}].*`, `(?i)web`, `(?i)é`, `(?i)k`, `(?i:w)EB`, `web$`, `web\n`, `(?m)^b$`, `a.b`, `(?s)a.b`, `\Aa\z`, `a\sb`,
	`a\vb`, `a[[:space:]]b`, `[[:digit:]]+`, `[[:^alpha:]]+`, `\pL+`, `\p{Greek}+`, `\PL`, `\p{^Lu}`, `[\pL-.]+`, `\w+`, `\W`, `\bb`, `\Bb`,
	`\Qa.b\E`, `a{,2}`, `a{1,2}b{0}`, `(?P<name>a)b`, `(?<name>a)b`, `[(?<n]|(?<m>a)`, `\(?<a|(?<b>1)2`, `(?P<n>a)|(?P<n>12)`, `\141`, `\0`,
	`[^a]`, `[^\n]*`, `(a*)*`, `(|a)+`, `(a+)+`, `x\ y`, `\d{2}`, `\pL{1,100}`, `^*a`}

// One template a line.
const languageCases = `{{ 1 }} {{ -7 }} {{ 0x1F }} {{ 0o17 }} {{ 017 }} {{ 0b101 }} {{ 1_000 }} {{ 'a' }} {{ '\n' }} {{ '\u00e9' }} {{ +3 }}
{{ 1.0 }} {{ 1e3 }} {{ .5 }} {{ 1e6 }} {{ 1234567.0 }} {{ 1e21 }} {{ 0.00001 }} {{ 0x1p-2 }} {{ -0x1.8p1 }} {{ 0X_1.EP+3 }} {{ 1_0.5 }}
{{ "a\tb\x41\101\u00e9\U0001F525" }} {{ true }} {{ .NaN }} {{ .Inf }} {{ .MinusInf }} {{ .absent }}
a {{- 1 -}} b {{/* comment */}} c {{- /* trimmed */ -}} d {{ 3 -}}  {{- 4 }} {{-3}}
{{ if 0 }}a{{ else if "" }}b{{ else if list }}c{{ else }}d{{ end }}{{ with 0 }}e{{ else with 2 }}{{ . }}{{ end }}
{{ range $i, $e := list "a" "b" "c" "d" }}{{ if eq $i 1 }}{{ continue }}{{ end }}{{ if eq $i 3 }}{{ break }}{{ end }}{{ $i }}{{ $e }}{{ end }}
{{ range 3 }}{{ . }}{{ end }}{{ range 0 }}a{{ else }}none{{ end }}{{ range list }}a{{ else }}empty{{ end }}{{ range $k, $v := . }}{{ $k }}{{ end }}
{{ $a := 1 }}{{ if true }}{{ $a = 2 }}{{ $a := 3 }}{{ $a }}{{ end }}{{ $a }}{{ range $a = list 7 8 }}{{ end }}{{ $a }}
{{ define "t" }}<{{ . }}>{{ end }}{{ template "t" 1 }}{{ template "t" }}{{ block "b" 2 }}[{{ $ }}]{{ end }}
{{ and 1 0 2 }} {{ and 1 2 }} {{ or 0 "" "x" }} {{ or 0 "" }} {{ not 0 }} {{ or 1 (index "" 5) }} {{ 0 | or 0 }}
{{ eq 1 2 1 }} {{ ne "a" "b" }} {{ lt "a" "b" }} {{ le 2 2 }} {{ gt 1.5 1.25 }} {{ ge -1 0 }} {{ eq true true }} {{ eq .NaN .NaN }} {{ lt .NaN 1.0 }}
{{ len "é" }} {{ len (list 1 2) }} {{ index "abc" 1 }} {{ index (list (list 1 2)) 0 1 }} {{ slice "abcd" 1 3 }} {{ slice (list 1 2 3) 1 }} {{ slice (list 1 2 3) 0 1 2 }}
{{ print 1 2 "a" "b" 3 true }}|{{ println 1 "a" }}|{{ list 1 "a" (list 2.5 true) }}|{{ "a" | printf "%s-%s" "b" | len }}
{{ html "<a href='x'>&\"\x00" }} {{ js "<a b='c'>&\"\\\n\u00e9\u2028\u00a0" }} {{ urlquery "a b&c=d/é~*" }}
{{ printf "%[2]d %[1]d %d" 1 2 }} {{ printf "%*d|%-*d|%*d|%.*f" 4 1 3 2 -3 3 2 1.5 }} {{ printf "%[3]*.[2]*[1]f" 12.0 2 6 }} {{ printf "%d %d" 1 }} {{ printf "100%%" }}
{{ printf "%T %T %T %T|%8T|%t %6v %-6t|" 1 1.5 "a" true 1 true false true }} {{ printf "%03d %q %.1f" (list 1 2) (list "a" "b") (list 1.25) }}
{{ range list "CRITICAL" "don't STOP" "db1.example.com" "high_cpu-usage" "a:b c..d" "1st éCOLE" "o’neil/x" "" }}{{ title . }}|{{ end }}
{{ toUpper "straße é" }} {{ toLower "ÀΣ" }} [{{ trimSpace " \t a b\n\u00a0" }}]
{{ base64encode "ab" }} {{ base64encode "???>>>" }} {{ base64decode "Pz8_Pj4-" }} {{ base64decode "YWI=" }}
{{ reReplaceAll "[\\w-.]+" "x" "a-b.c d" }} {{ reReplaceAll "\\[([^]]+)\\]" "$1:" "[a] b" }} {{ reReplaceAll "[\\x{1F300}-\\x{1F6FF}]" "!" "a\U0001F525" }}
{{ reReplaceAll "a*" "-" "baaacé" }} {{ reReplaceAll "" "-" "aé" }} {{ reReplaceAll "^a" "-" "aaa" }} {{ reReplaceAll "\\b" "|" "a b" }} {{ reReplaceAll "$" "!" "a\n" }}
{{ range list "$1x" "${1}x" "$n" "${n}" "$$1" "$" "${" "$9" "$01" "$0" "$2" }}{{ reReplaceAll "(?<n>a)(c)?" . "ab" }}|{{ end }}
{{ match "^a" "ab" }} {{ match "b$" "ab\n" }} {{ match "" "" }}
{{ base64decode "a*b" }}
{{ match "(" "a" }}
{{ index (list 1) 1 }}
{{ slice "abc" 2 1 }}
{{ slice (list 1 2 3) 0 2 1 }}
{{ len 1 }}
{{ lt 1 "a" }}
{{ range "a" }}{{ end }}
{{ template "absent" }}
{{ $absent }}
{{ absent }}
{{ if }}{{ end }}
{{ if 1 }}
{{ end }}
{{ break }}
{{ "a }}
{{ 1x }}
{{ (1 }}
{{ not }}
{{ 1 | 2 }}`

var layouts = []string{"2006-01-02T15:04:05.999999999Z07:00", "Mon Jan _2 15:04:05 MST 2006", "Monday, 02-Jan-06 3:4:5 PM pm",
	"January 2 __2 002 _2006 1/2 03", "-07 -0700 -07:00 -070000 -07:00:00", "Z07 Z0700 Z07:00 Z070000 Z07:00:00",
	"05.0 05.000 05,000000 05.9 05.99 .001 05.0000000000", "Month Janet Mon. Jan! Mondays Januarys 07 20 P Z -0"}

var timeMethods = `{{ . }}|{{ .Year }} {{ .Month }} {{ .Day }} {{ .Weekday }} {{ .YearDay }} {{ .Hour }} {{ .Minute }} {{ .Second }} {{ .Nanosecond }}` +
	`|{{ printf "%02d %d %s %.3s %v" .Month .Weekday .Month .Weekday .Month }} {{ eq .Weekday 0 6 }} {{ gt .Month 6 }} {{ .Month.String }}` +
	`|{{ .Unix }} {{ .UnixMilli }} {{ .Location }} {{ .IsDST }}|{{ .AddDate 0 0 1 }}|{{ .AddDate 0 1 0 }}|{{ .AddDate -1 -13 40 }}` +
	`|{{ .Add 86400000000000 }}|{{ .Truncate 604800000000000 }}|{{ .Round 3600000000000 }}|{{ .UTC.In .Location }}` +
	`|{{ .Compare (.AddDate 0 0 1) }} {{ (.AddDate 1 0 0).Sub . }} {{ printf "%d" ((.AddDate 1 0 0).Sub .) }}`

// Layout and text.
var dates = [][2]string{{"2006-01-02", "2025-03-09"}, {"2006-01-02", "2025-02-30"}, {"2006-01-02", "2025-3-9"}, {"2006-01-02", "2025-03-09 "},
	{"2006-01-02T15:04:05Z07:00", "2024-02-29T23:59:58.123+05:30"}, {"2006-01-02T15:04:05Z07:00", "2024-02-29T23:59:58Z"},
	{"2006-01-02T15:04:05Z07:00", "2024-02-29T24:00:00Z"}, {"2006-01-02 15:04:05.000", "2024-01-01 1:02:03.450"},
	{"2006-01-02 15:04:05.000", "2024-01-01 01:02:03"}, {"2006-01-02 15:04:05.999", "2024-01-01 01:02:03"},
	{"Mon Jan _2 15:04:05 MST 2006", "tue FEB  4 21:00:57 PST 2010"}, {"January 2, 06 3:04PM", "July 4, 69 12:30AM"},
	{"January 2, 06 3:04pm", "July 14, 68 12:30pm"}, {"2006 002", "2024 366"}, {"2006 002", "2023 366"}, {"20060102150405", "20240102030405"},
	{"02/01/2006 -0700", "31/12/1999 -0330"}, {"2006 -07", "2020 +01"}, {"2006 -07:00:00", "2020 +01:02:03"}, {"15:04", "09:30"},
	{"2006 3", "2020 13"}, {"2006-01-02", ""}}

func printfCases() (all []string) {
	kinds := []struct{ verbs, values string }{
		{"d b o O x X v", "0 42 -255"},
		{"c q U", "65 10 233 128293"},
		{"e f g G v b x X", "0.0 1.0 -1234567.891 0.00012 1.96875 .NaN .Inf"},
		{"s q x X v", `"" "héé" "a\"\n\u00a0"`},
	}
	for _, kind := range kinds {
		for _, verb := range strings.Fields(kind.verbs) {
			for _, flags := range []string{"", "+", "-", "#", " ", "0", "+0", "# "} {
				all = append(all, fmt.Sprintf(`{{ range list %s }}{{ printf "%%%[2]s%[3]s|%%%[2]s9%[3]s|%%%[2]s.0%[3]s|%%%[2]s7.3%[3]s|" . . . . }}{{ end }}`,
					kind.values, flags, verb))
			}
		}
	}
	return all
}

func timeCases() (all []string) {
	for _, zone := range []string{"UTC", "Europe/Berlin", "US/Eastern", "Asia/Kolkata", "America/Sao_Paulo", "Etc/GMT+5"} {
		for _, instant := range []string{"2024-03-30T01:30:07.25Z", "2021-10-31T12:00:00Z", "2022-01-02T00:04:05.007Z"} {
			with := fmt.Sprintf(`{{ with mustToDate "2006-01-02T15:04:05Z07:00" %q | tz %q }}`, instant, zone)
			all = append(all, with+timeMethods+"{{ end }}", with+`{{ date "`+strings.Join(layouts, "|")+`" . }}{{ end }}`)
		}
	}
	for _, date := range dates {
		all = append(all, fmt.Sprintf(`{{ mustToDate %q %q }}`, date[0], date[1]))
	}
	return append(all, `{{ mustToDate "2006" "2020" | tz "Nowhere/Town" }}`)
}

func templates() []string {
	return append(append(strings.Split(languageCases, "\n"), printfCases()...), timeCases()...)
}
