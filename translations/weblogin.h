// Ids and English texts of signing in, by whichever way people come; the notation is explained in web.h.

// sign-in
//% "Sign in – Metrics Dashboard"
qtTrId("login.documentTitle");
//% "Sign in"
qtTrId("login.title");
//% "Sign in to %1"
qtTrId("login.titleOf");
//% "User name or e-mail"
qtTrId("login.user");
//% "Password"
qtTrId("login.password");
//% "Sign in"
qtTrId("login.submit");
//% "Type your user name or e-mail address."
qtTrId("login.userMissing");
//% "Type your password."
qtTrId("login.passwordMissing");
//% "Not signed in."
qtTrId("login.notSignedIn");
//% "This sign-in link does not work any more. Sign in with your password, or make another link."
qtTrId("login.codeUsed");
//% "User name and password do not fit together."
qtTrId("login.wrong");
//% "Signing in with a password is switched off here."
qtTrId("login.disabled");
//% "Too many tries. Wait a moment, then try again."
qtTrId("login.throttled");
//% "Too many tries. Wait %1 s, then try again."
qtTrId("login.throttledFor");
//% "The node cannot reach its database. Try again in a moment."
qtTrId("login.noDatabase");
//% "No node answers. Try again in a moment."
qtTrId("login.unreachable");
//% "Something failed in the node. Try again."
qtTrId("login.broken");
//% "Forgotten the password? An administrator can set a new one."
qtTrId("login.forgotten");
//% "This node is up, sign-in works"
qtTrId("login.stateUp");
//% "%1 of %2 nodes are up, sign-in works"
qtTrId("login.stateNodes");
//% "Asking the node"
qtTrId("login.stateAsking");
//% "No node answers"
qtTrId("login.stateAway");
//% "The node waits for its database"
qtTrId("login.stateNoDatabase");

// e-mails that let people in
//% "Forgot your password?"
qtTrId("reset.forgotten");
//% "Send a link"
qtTrId("reset.send");
//% "Asked for."
qtTrId("reset.underWay");
//% "If there is such a user with an e-mail address, a link is on its way. It works for 20 minutes."
qtTrId("reset.sent");
//% "Back to sign-in"
qtTrId("reset.back");
//% "Choose a new password"
qtTrId("reset.title");
//% "All browsers are signed out when the password changes."
qtTrId("reset.help");
//% "Sign in with it."
qtTrId("reset.done");
//% "Not changed."
qtTrId("reset.unchanged");
//% "This link does not work any more."
qtTrId("reset.expired");
//% "Ask for a new link"
qtTrId("reset.again");
//% "Accept the invitation"
qtTrId("invitation.title");
//% "%1 invites you."
qtTrId("invitation.by");
//% "Your name"
qtTrId("invitation.name");
//% "User name"
qtTrId("invitation.login");
//% "Accept and sign in"
qtTrId("invitation.accept");
//% "Not open."
qtTrId("invitation.notOpen");
//% "Not accepted."
qtTrId("invitation.notAccepted");
//% "This invitation does not work any more. Ask who sent it for another."
qtTrId("invitation.gone");

// letting a desktop console in
//% "Sign in the desktop console"
qtTrId("console.title");
//% "A program on this machine asks to act as %1, with all of your rights. Allow it only if you have just asked for this in the console."
qtTrId("console.question");
//% "Allow"
qtTrId("console.allow");
//% "Refuse"
qtTrId("console.deny");
//% "This link was not made by a console, or is cut off. Begin again in the console."
qtTrId("console.badLink");
