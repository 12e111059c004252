// Ids and English texts of the page about the HTTP API; the notation is explained in web.h.

//% "HTTP API"
qtTrId("apidocs.title");
//% "Download OpenAPI"
qtTrId("apidocs.download");
//% "Authenticate with a service account token in the header Authorization: Bearer TOKEN."
qtTrId("apidocs.credentials");
//% "Search endpoints"
qtTrId("apidocs.search");
//% "No endpoint matches the search."
qtTrId("apidocs.none");
//% "Required access"
qtTrId("apidocs.who");
//% "Query parameters"
qtTrId("apidocs.query");
//% "Request body"
qtTrId("apidocs.body");
//: %1: an HTTP status
//% "Response %1"
qtTrId("apidocs.answer");
//% "Other responses"
qtTrId("apidocs.otherwise");
//% "No body"
qtTrId("apidocs.noBody");
