module record-go

go 1.27

require golang.org/x/text v0.45.0
