// Ids and English texts of tabs, and of dashboards in either schema; the notation is explained in web.h.

//% "Tabs"
qtTrId("tab.list");
//% "Tab %1"
qtTrId("tab.untitled");
//% "This tab has no panels to show."
qtTrId("tab.empty");
//% "Export as JSON in another schema…"
qtTrId("exportAs.open");
//% "Export the dashboard"
qtTrId("exportAs.title");
//% "Schema"
qtTrId("exportAs.form");
//% "Schema v2"
qtTrId("exportAs.v2");
//% "Classic"
qtTrId("exportAs.classic");
//% "The export is not an exact copy."
qtTrId("exportAs.lost");
//% "Download"
qtTrId("exportAs.download");
//% "Classic, for another installation"
qtTrId("exportAs.external");
//% "The import asks for the data sources and constants. The values of query variables are left out."
qtTrId("exportAs.externalHelp");
