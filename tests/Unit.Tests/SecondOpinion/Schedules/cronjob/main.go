// Command cronjob prints generated schedules with their next times according to the library of Kubernetes' CronJob
// controller. The output is committed, so that the comparison needs no Go:
//
//	go mod tidy && go run . > times.tsv
//
// A line has the schedule, its zone, a start and the five times after it, in Unix seconds.
package main

import (
	"fmt"
	"math/rand"
	"time"

	"github.com/robfig/cron/v3"
)

var (
	random = rand.New(rand.NewSource(1))
	zones  = []string{"UTC", "Europe/Berlin", "Europe/London", "America/New_York", "America/Santiago", "Asia/Kolkata",
		"Australia/Sydney", "Australia/Lord_Howe"}
)

// field is "*" in so many of ten cases.
func field(low, high, stars int) string {
	if random.Intn(10) < stars {
		return "*"
	}
	first := low + random.Intn(high-low)
	last := first + 1 + random.Intn(high-first)
	step := 2 + random.Intn(high/2)
	forms := []string{fmt.Sprint(first), fmt.Sprint(last), fmt.Sprintf("%d,%d", first, last), fmt.Sprintf("%d-%d", first, last),
		fmt.Sprintf("*/%d", step), fmt.Sprintf("%d/%d", first, step), fmt.Sprintf("%d-%d/%d", first, last, step)}
	return forms[random.Intn(len(forms))]
}

// start lies in a past year, whose rules no update of tzdata changes. Every other one is shortly before a clock change, if the zone has any.
func start(zone *time.Location) time.Time {
	moment := time.Date(2023, 1, 1, 0, 0, random.Intn(365*86400), 0, zone)
	if _, change := moment.ZoneBounds(); random.Intn(2) == 0 && !change.IsZero() {
		return change.Add(-time.Duration(random.Intn(3*3600)) * time.Second)
	}
	return moment
}

func main() {
	for range 1000 {
		text := fmt.Sprintf("%s %s %s %s %s", field(0, 59, 1), field(0, 23, 3), field(1, 28, 7), field(1, 12, 9), field(0, 6, 7))
		zone := zones[random.Intn(len(zones))]
		schedule, err := cron.ParseStandard("TZ=" + zone + " " + text)
		if err != nil {
			panic(err)
		}
		moment := start(schedule.(*cron.SpecSchedule).Location)
		fmt.Printf("%s\t%s\t%d", text, zone, moment.Unix())
		for range 5 {
			moment = schedule.Next(moment)
			fmt.Printf("\t%d", moment.Unix())
		}
		fmt.Println()
	}
}
