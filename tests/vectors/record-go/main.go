// Records Go's results for templates and regular expressions, for tst_gotemplates and tst_goregex:
//
//	cd tests/vectors/record-go && go run .
package main

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"log"
	"os"
	"regexp"
	"strconv"
	"strings"
	"text/template"
	"time"

	"golang.org/x/text/cases"
	"golang.org/x/text/language"
)

// The functions of Alertmanager that only call Go's libraries, and a way to write NaN and infinity.
var functions = template.FuncMap{
	"list":      func(items ...any) []any { return items },
	"toUpper":   strings.ToUpper,
	"toLower":   strings.ToLower,
	"trimSpace": strings.TrimSpace,
	"title":     func(text string) string { return cases.Title(language.AmericanEnglish).String(text) },
	"match":     regexp.MatchString,
	"reReplaceAll": func(pattern, replacement, text string) string {
		return regexp.MustCompile(pattern).ReplaceAllString(text, replacement)
	},
	"date":       func(layout string, instant time.Time) string { return instant.Format(layout) },
	"mustToDate": func(layout, text string) (time.Time, error) { return time.ParseInLocation(layout, text, time.UTC) },
	"tz": func(name string, instant time.Time) (time.Time, error) {
		location, err := time.LoadLocation(name)
		if err != nil {
			return instant, err
		}
		return instant.In(location), nil
	},
	"base64encode": func(text string) string { return base64.URLEncoding.EncodeToString([]byte(text)) },
	"base64decode": func(text string) (string, error) {
		decoded, err := base64.URLEncoding.DecodeString(text)
		return string(decoded), err
	},
}

// expand returns the output, or nil if Go cannot parse or execute the template.
func expand(text string) any {
	number := func(text string) float64 { value, _ := strconv.ParseFloat(text, 64); return value }
	data := map[string]any{"NaN": number("NaN"), "Inf": number("Inf"), "MinusInf": number("-Inf")}
	var out strings.Builder
	parsed, err := template.New("").Option("missingkey=zero").Funcs(functions).Parse(text)
	if err != nil || parsed.Execute(&out, data) != nil {
		return nil
	}
	return out.String()
}

// matchesOf returns the subjects that the pattern matches as a whole, as a matcher does, and the first match in each subject.
func matchesOf(pattern string) (whole, first []string) {
	anchored, anywhere := regexp.MustCompile("^(?:"+pattern+")$"), regexp.MustCompile(pattern)
	whole = []string{}
	for _, subject := range subjects {
		if anchored.MatchString(subject) {
			whole = append(whole, subject)
		}
		first = append(first, anywhere.FindString(subject))
	}
	return whole, first
}

// write stores a JSON list with one row a line.
func write(path string, rows []any) {
	var lines []string
	for _, row := range rows {
		var line bytes.Buffer
		encoder := json.NewEncoder(&line)
		encoder.SetEscapeHTML(false)
		if err := encoder.Encode(row); err != nil {
			log.Fatal(err)
		}
		lines = append(lines, strings.TrimSpace(line.String()))
	}
	if err := os.WriteFile(path, []byte("[\n"+strings.Join(lines, ",\n")+"\n]\n"), 0o644); err != nil {
		log.Fatal(err)
	}
}

func main() {
	var rows []any
	for _, text := range templates() {
		rows = append(rows, []any{text, expand(text)})
	}
	write("../gotemplates.json", rows)

	rows = []any{subjects}
	for _, pattern := range patterns {
		whole, first := matchesOf(pattern)
		rows = append(rows, []any{pattern, whole, first})
	}
	write("../goregex.json", rows)
}
