cluster chance=1 balancer=lb controllers=c0,c1 workers=w0
breaks FirstDayWorks
