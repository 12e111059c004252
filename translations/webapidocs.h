// Ids and English texts of the page about the HTTP API; the notation is explained in web.h.

//% "HTTP API"
qtTrId("apidocs.title");
//% "Download OpenAPI"
qtTrId("apidocs.download");
//% "Programs send the token of a service account in the header Authorization: Bearer TOKEN."
qtTrId("apidocs.credentials");
//% "Find a route"
qtTrId("apidocs.search");
//% "No route has these words."
qtTrId("apidocs.none");
//% "Who may ask"
qtTrId("apidocs.who");
//% "Query parameters"
qtTrId("apidocs.query");
//% "Request body"
qtTrId("apidocs.body");
//: %1: an HTTP status
//% "Answer %1"
qtTrId("apidocs.answer");
//% "Other answers"
qtTrId("apidocs.otherwise");
//% "No body"
qtTrId("apidocs.noBody");
